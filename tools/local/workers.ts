/** Starts the workers of a cluster, and makes them fail as machines do. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { promisify } from "node:util";
import type { ImageArchive } from "./artifacts/artifacts.ts";
import { removeCgroups, signal } from "./node/cleanup.ts";
import { cloneImages } from "./node/images.ts";
import { bootNode, findNode, shutDownNode } from "./node/lifecycle.ts";
import { layout, writeSpec, type NodeSpec } from "./node/spec.ts";
import { bridge, controlOf, workersOf } from "./node/topology.ts";
import type { Reporter } from "./report.ts";
import { importImages, waitForNode, waitForServices } from "./startup.ts";
import { readStatus } from "./supervisor/status.ts";

/** Starts the workers of a running control node, also those that are dead or cut off. Resolves when all are Ready. */
export async function startWorkers(
  control: NodeSpec,
  images: readonly ImageArchive[],
  report: Reporter,
): Promise<void> {
  const [first, ...others] = workersOf(control);
  if (first === undefined) return;
  const empty = others.filter(({ stateDir }) => !existsSync(layout(stateDir).containerd));
  if (empty.length > 0) {
    // An import takes gigabytes, a clone next to nothing.
    await importImages(report, await startWorker(first), images, "Importing images for the workers");
    await shutDownNode(first.stateDir);
    for (const { stateDir } of empty) await cloneImages(first.stateDir, stateDir);
  }
  await Promise.all(
    [first, ...others].map(async (worker) => {
      await importImages(report, await startWorker(worker), images, `Importing images into ${worker.nodeName}`);
      await report.phase(`Starting ${worker.nodeName}`, async (log) => {
        await waitForServices(worker, log);
        await waitForNode(worker, [], log);
      });
    }),
  );
}

/** Boots a worker from its data, or reconnects it if it runs. Resolves to the host PID of its init process. */
export async function startWorker(worker: NodeSpec): Promise<number> {
  const pid = findNode(worker.stateDir);
  const phase = readStatus(worker.stateDir)?.phase;
  if (pid !== undefined && (phase === "starting" || phase === "running")) {
    await setLink(worker, "master", bridge);
    return pid;
  }
  await shutDownNode(worker.stateDir);
  await removeCgroups(worker.cgroup);
  await writeSpec(worker);
  return bootNode(worker);
}

/** Drops every packet between a worker and the other nodes, without a reply. Its pods keep running. */
export const cutOffWorker = (worker: NodeSpec): Promise<void> => setLink(worker, "nomaster");

/** Kills a worker with all its pods, as a power failure does. */
export async function killWorker(worker: NodeSpec): Promise<void> {
  const pid = pidOf(worker);
  // Otherwise the kernel would close the connections of the killed processes, and tell their peers.
  await cutOffWorker(worker);
  signal(pid, "SIGKILL");
  await shutDownNode(worker.stateDir);
}

async function setLink(worker: NodeSpec, ...change: readonly string[]): Promise<void> {
  // The node's `ip`, since the machine may have none.
  const inControl = [`--target=${pidOf(controlOf(worker))}`, "--mount", "--net", "--"];
  await promisify(execFile)("nsenter", [...inControl, "/sbin/ip", "link", "set", worker.link.name, ...change]);
}

/** The host PID of a running node's init process. */
export function pidOf({ nodeName, stateDir }: NodeSpec): number {
  const pid = findNode(stateDir);
  if (pid === undefined) throw new Error(`node ${nodeName} is not running`);
  return pid;
}
