/** The steps between a node's boot and its readiness. */
import { stat } from "node:fs/promises";
import { Api } from "./api.ts";
import type { ImageArchive } from "./artifacts/artifacts.ts";
import { importImage, missingImages } from "./node/images.ts";
import { findNode, nodeLog, serviceLog } from "./node/lifecycle.ts";
import { layout, type NodeSpec } from "./node/spec.ts";
import { controlOf } from "./node/topology.ts";
import { notReadyReason, waitUntilReady, type ReadinessCheck, type SystemDeployment } from "./readiness.ts";
import type { PhaseLog, Reporter } from "./report.ts";
import { readStatus } from "./supervisor/status.ts";

const SERVICES_MS = 180_000;
const SYSTEM_PODS_MS = 120_000;
const PARALLEL_IMPORTS = 2;

/** Waits until the node's components are ready. */
export const waitForServices = (spec: NodeSpec, log: PhaseLog): Promise<void> =>
  waitUntilReady(servicesCheck(spec), SERVICES_MS, (text) => log.note(text));

/** Lists components that are not ready, with the logs of those that exited. Throws if the node has exited. */
const servicesCheck =
  ({ stateDir }: NodeSpec): ReadinessCheck =>
  () => {
    if (findNode(stateDir) === undefined) throw new Error(`the node has exited, see ${nodeLog(stateDir)}`);
    const node = readStatus(stateDir);
    if (node?.phase === "running") return undefined;
    const waiting = (node?.services ?? []).filter(({ state }) => state === "starting" || state === "restarting");
    const names = waiting.map(({ name, lastExit }) =>
      lastExit === undefined ? name : `${name} (last exit: ${lastExit}, see ${serviceLog(stateDir, name)})`,
    );
    return [node?.problem, `waiting for ${names.join(", ") || "the next component"}`]
      .filter((each) => each !== undefined)
      .join("; ");
  };

/** Imports missing images, smallest first: the system pods' images are small. */
export async function importImages(
  report: Reporter,
  pid: number,
  images: readonly ImageArchive[],
  title: string,
): Promise<void> {
  const missing = await missingImages(pid, images);
  if (missing.length === 0) return;
  const sizes = await Promise.all(missing.map(async (image) => ({ image, size: (await stat(image.archive)).size })));
  const queue = sizes.sort((a, b) => a.size - b.size).map(({ image }) => image);
  await report.phase(title, async (log) => {
    const worker = async () => {
      for (let image = queue.shift(); image !== undefined; image = queue.shift()) {
        log.note(image.reference);
        await importImage(pid, image);
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_IMPORTS }, worker));
  });
}

/** Waits until the Node and these Deployments are ready. */
export async function waitForNode(
  spec: NodeSpec,
  deployments: readonly SystemDeployment[],
  log: PhaseLog,
): Promise<void> {
  const api = new Api(layout(controlOf(spec).stateDir).kubeconfig);
  const startedAt = readStatus(spec.stateDir)?.startedAt ?? 0;
  try {
    await waitUntilReady(
      () => notReadyReason(api, spec.nodeName, startedAt, deployments),
      SYSTEM_PODS_MS,
      (text) => log.note(text),
    );
  } finally {
    api.close();
  }
}
