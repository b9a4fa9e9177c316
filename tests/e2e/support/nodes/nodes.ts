/** The workers of a suite with several nodes, and what can happen to them. */
import { type NodeSpec, readSpec } from "../../../../tools/local/node/spec.ts";
import { anyVolumeLabel, workersOf } from "../../../../tools/local/node/topology.ts";
import { cutOffWorker, killWorker, startWorker } from "../../../../tools/local/workers.ts";
import { read } from "../api-server.ts";
import { eventually } from "../../../support/eventually.ts";
import { get, kubectl, type Named, type Pod } from "../kubernetes.ts";
import { session } from "../session.ts";

export const workers = ["worker-1", "worker-2", "worker-3"] as const;

function specOf(node: string): NodeSpec {
  const found = workersOf(readSpec(session().stateDir)).find(({ nodeName }) => nodeName === node);
  if (found === undefined) throw new Error(`the cluster has no worker "${node}"`);
  return found;
}

/** The node dies with all its pods. No connection is closed, and no packet answered. */
export const kill = (node: string): Promise<void> => killWorker(specOf(node));

/** The node and its pods keep running, but reach no other node. */
export const cutOff = (node: string): Promise<void> => cutOffWorker(specOf(node));

/** Undoes {@link kill} and {@link cutOff}. */
export async function bringBack(node: string): Promise<void> {
  await startWorker(specOf(node));
  await eventually(async () => !(await isUnreachable(node)), { timeout: 180 });
}

/** Waits until Kubernetes has noticed that the node is away. */
export async function noticedAsLost(node: string): Promise<void> {
  await eventually(() => isUnreachable(node), { timeout: 180 });
}

async function isUnreachable(node: string): Promise<boolean> {
  const found = await read<{ spec: { taints?: { key: string }[] } }>(`/api/v1/nodes/${node}`);
  return found?.spec.taints?.some(({ key }) => /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(key)) ?? false;
}

/** A worker that has left registers as a new Node, in this zone. */
export async function join(node: string, zone: string): Promise<void> {
  const { worker, ...spec } = specOf(node);
  await startWorker({ ...spec, ...(worker && { worker: { ...worker, zone } }) });
  await eventually(() => kubectl(["wait", `node/${node}`, "--for=condition=Ready"]), { timeout: 180 });
}

/** The provider deletes a machine, and its Node. */
export async function leave(node: string): Promise<void> {
  await kill(node);
  await kubectl(["delete", "node", node]);
}

/** Cordons a node and evicts its pods. Throws if that does not end. */
export const evictAll = (node: string): Promise<string> =>
  kubectl(["drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=480s"]);

/** Drains a node and uncordons it, as an upgrade of the cluster does. Throws if the drain does not end. */
export async function drain(node: string): Promise<void> {
  try {
    await evictAll(node);
  } finally {
    await kubectl(["uncordon", node]);
  }
}

/** From now on, every worker can use every volume. Until then a volume is bound to the zone in which it was created. */
export async function letVolumesMove(): Promise<void> {
  await kubectl(["label", "nodes", ...workers, "--overwrite", `${anyVolumeLabel}=true`]);
}

export async function nodeOf(pod: Named): Promise<string> {
  const { nodeName } = (await get<Pod>("pod", pod)).spec;
  if (nodeName === undefined) throw new Error(`pod ${pod.name} is not scheduled`);
  return nodeName;
}
