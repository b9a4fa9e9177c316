import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdir, rename, rm } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import type { ImageArchive } from "../artifacts/artifacts.ts";
import { waitUntilReady } from "../readiness.ts";
import { acceptsConnections } from "../supervisor/probes.ts";
import { layout } from "./spec.ts";

const run = promisify(execFile);
const ARCHIVE_LABEL = "local.bana/archive";
// Excludes the image from the kubelet's image garbage collection.
const PINNED_LABEL = "io.cri-containerd.pinned=pinned";
const IMPORT_MS = 120_000;
const CONNECT_MS = 30_000;

/** Images that containerd does not have in their current version. Waits up to 30 s for containerd to start. */
export async function missingImages(pid: number, images: readonly ImageArchive[]): Promise<readonly ImageArchive[]> {
  // `ctr` waits for the socket's file only, and fails if nobody listens yet.
  const socket = `/proc/${pid}/root/run/containerd/containerd.sock`;
  const isListening = async () => ((await acceptsConnections(socket)) ? undefined : "containerd does not listen");
  await waitUntilReady(isListening, CONNECT_MS, () => undefined);
  const { stdout } = await ctr(pid, "images", "list");
  const present = stdout.split("\n");
  return images.filter(
    ({ reference, archive }) =>
      !present.some((line) => line.startsWith(`${reference} `) && line.includes(`${ARCHIVE_LABEL}=${keyOf(archive)}`)),
  );
}

/** Imports an image into containerd, then labels it: an interrupted import has no label and is repeated. */
export async function importImage(pid: number, { reference, archive }: ImageArchive): Promise<void> {
  await ctr(pid, "images", "import", archive);
  await ctr(pid, "images", "label", reference, PINNED_LABEL, `${ARCHIVE_LABEL}=${keyOf(archive)}`);
}

/** Gives an imported image more references. */
export async function tagImage(pid: number, reference: string, ...others: readonly string[]): Promise<void> {
  await ctr(pid, "images", "tag", "--force", reference, ...others);
}

/**
 * Gives a new node the images of a stopped node that has never run a pod. Arguments are state directories. Files are hard
 * links, except for the databases, which containerd changes in place.
 */
export async function cloneImages(from: string, to: string): Promise<void> {
  const [source, target] = [layout(from).containerd, layout(to).containerd];
  const partial = `${target}.partial`;
  await rm(partial, { recursive: true, force: true });
  await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
  await run("cp", ["--archive", "--link", source, partial]);
  for (const file of ["io.containerd.metadata.v1.bolt/meta.db", "io.containerd.snapshotter.v1.overlayfs/metadata.db"]) {
    await run("cp", ["--remove-destination", path.join(source, file), path.join(partial, file)]);
  }
  await rename(partial, target);
}

function keyOf(archive: string): string {
  return createHash("sha256").update(archive).digest("hex").slice(0, 16);
}

function ctr(pid: number, ...args: string[]) {
  const inNode = ["--target", String(pid), "--mount", "--", "ctr", "--namespace", "k8s.io"];
  const env = { PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" };
  return run("nsenter", [...inNode, ...args], { env, timeout: IMPORT_MS, maxBuffer: 2 ** 24 });
}
