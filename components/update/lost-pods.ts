/** Pods that are down because a node is away. An update does not wait for them, and restarts none of their peers. Only reads. */
import type { V1Node } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import { withLabels, type ClusterApi, type List, type ObjectReference, type Sent } from "../cluster/api.ts";
import type { PodStatus } from "../cluster/container-problems.ts";
import { log, Refusal } from "../contract/messages.ts";
import type { Workload } from "./obstacles.ts";
import { describeRestart, stoppedBy } from "./restarts.ts";
import { titleOf } from "./writes.ts";

const conditionOf = ({ status }: Sent<V1Node> | PodStatus, type: string) =>
  status?.conditions?.find((each) => each.type === type)?.status;

/** None if the user may not list them. */
const readAll = async <Item>(api: ClusterApi, path: string) =>
  (await api.lookUpAgain<List<Item>>(path)).object?.items ?? [];

/** By the name of each lost pod: "pod nx-kafka-1 is on node worker-2, which is NotReady". */
export async function readLostPods(api: ClusterApi, pods: readonly PodStatus[]): Promise<Map<string, string>> {
  const lost = new Map<string, string>();
  for (const pod of pods.filter((each) => conditionOf(each, "Ready") !== "True")) {
    const cause = await readCause(api, pod);
    if (cause !== undefined) lost.set(pod.metadata.name, `pod ${pod.metadata.name} ${cause}`);
  }
  return lost;
}

async function readCause(api: ClusterApi, pod: PodStatus): Promise<string | undefined> {
  const { nodeName, nodeSelector = {} } = pod.spec ?? {};
  if (nodeName !== undefined) {
    const nodes = await readAll<Sent<V1Node>>(api, `/api/v1/nodes?fieldSelector=metadata.name%3D${nodeName}`);
    const isLost = nodes.some((node) => node.metadata?.name === nodeName && conditionOf(node, "Ready") !== "True");
    return isLost ? `is on node ${nodeName}, which is NotReady` : undefined;
  }
  if (conditionOf(pod, "PodScheduled") !== "False") return undefined;
  // Not "False": a node that an autoscaler has just added for this pod is not away.
  const away = (await readAll<Sent<V1Node>>(api, `/api/v1/nodes?${withLabels(nodeSelector)}`)).find(
    (node) => conditionOf(node, "Ready") === "Unknown" || node.spec?.unschedulable,
  );
  return (
    away &&
    `is Pending while node ${away.metadata?.name ?? ""} is ${away.spec?.unschedulable ? "cordoned" : "NotReady"}`
  );
}

/** @throws Refusal if the change restarts the pods of a store that has a lost one */
export async function checkRestart(
  api: ClusterApi,
  before: Workload,
  after: Workload & ObjectReference,
): Promise<void> {
  const labels = stoppedBy(before, after);
  if (labels === undefined) return;
  const pods = await readAll<PodStatus>(
    api,
    `/api/v1/namespaces/${after.metadata.namespace ?? ""}/pods?${withLabels(labels)}`,
  );
  // If none is ready, there is nothing to stop, and the change may be the repair.
  if (!pods.some((pod) => conditionOf(pod, "Ready") === "True")) return;
  const lost = await readLostPods(api, pods);
  if (lost.size === 0) return;
  throw new Refusal(
    `This change restarts the pods of ${titleOf(after)}, which could stop its last copy or its quorum: ${[...lost.values()].join("; ")}.\n` +
      "Bring the node back or replace it, then update again. To apply other changes now, take this one back.",
  );
}

/** Also says what a safe change restarts. */
export const refuseUnsafeRestarts = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook(
    "refuse-restart-beside-lost-pod",
    async ({ oldInputs, newInputs }) => {
      const [before, after] = [oldInputs as Workload, newInputs as ObjectReference];
      await checkRestart(api, before, after);
      const restart = describeRestart(before, after);
      if (restart !== undefined) await log.info(restart);
    },
    { onDryRun: true },
  );
