/** Why the pods of a Deployment, StatefulSet or Job do not start, where waiting will probably not help. */
import type { V1Deployment, V1Job, V1StatefulSet } from "@kubernetes/client-node";
import { withLabels, type ClusterApi } from "../cluster/api.ts";
import { containerProblems, crashes, isImageProblem, problemLine } from "../cluster/container-problems.ts";
import type { PodStatus } from "../cluster/container-problems.ts";
import { readRefusedPods } from "../cluster/refused-pods.ts";
import { log } from "../contract/messages.ts";

export type Workload = V1Deployment | V1StatefulSet;

export const patience = {
  /** How long an obstacle may last: the kubelet tries an image, or a container that ends, three times more in this time. */
  hopelessMs: 75_000,
  pollMs: 2000,
};

/** Makes a function to call at each poll. It returns the obstacle that has lasted too long, if there is one. */
export function lastingObstacle(api: ClusterApi, { hopelessMs, pollMs } = patience) {
  // Summed up: a container that ends again and again runs in between.
  const lasted = new Map<string, number>();
  return async (workload: Workload | V1Job): Promise<string | undefined> => {
    for (const [place, obstacle] of await obstaclesOf(api, workload)) {
      const time = (lasted.get(place) ?? 0) + pollMs;
      if (time > hopelessMs) return `${obstacle}\nCorrect the cause, and update again`;
      lasted.set(place, time);
    }
    return undefined;
  };
}

type Pod = PodStatus & {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>>; readonly creationTimestamp?: string };
};

const revisionOf = ({ metadata: { labels = {} } }: Pod) =>
  labels["controller-revision-hash"] ?? labels["pod-template-hash"];

const byAge = (a: Pod, b: Pod) =>
  (a.metadata.creationTimestamp ?? "").localeCompare(b.metadata.creationTimestamp ?? "");

/**
 * What keeps the workload's newest revision from starting, by the name of the pod or workload. Pods of a StatefulSet that cannot
 * pull a former image are deleted: the controller replaces one at a time, and a store's first new pod may need the others.
 */
async function obstaclesOf(api: ClusterApi, workload: Workload | V1Job): Promise<ReadonlyMap<string, string>> {
  const { name = "", namespace = "" } = workload.metadata ?? {};
  const pods = await api.pods<Pod>(namespace, withLabels(workload.spec?.selector?.matchLabels ?? {}));
  const { updateRevision } = (workload as V1StatefulSet).status ?? {};
  const newest = updateRevision ?? pods.toSorted(byAge).map(revisionOf).at(-1);
  const updated = pods.filter((pod) => revisionOf(pod) === newest);
  for (const pod of updateRevision === undefined ? [] : pods) {
    if (updated.includes(pod) || !containerProblems([pod]).some(isImageProblem)) continue;
    void log.info(`deleting pod ${pod.metadata.name}, which cannot pull a former image`);
    await api.delete({ apiVersion: "v1", kind: "Pod", metadata: pod.metadata }, "Background");
  }
  const problems = [...containerProblems(updated), ...crashes(updated)];
  const obstacles = new Map(problems.map((problem) => [problem.pod, problemLine(problem)]));
  const refusal = await refusalOfPods(api, workload);
  return refusal === undefined ? obstacles : obstacles.set(name, `it cannot create its pods: ${refusal}`);
}

async function refusalOfPods(api: ClusterApi, workload: Workload | V1Job): Promise<string | undefined> {
  const { kind = "", metadata: { name = "", namespace = "" } = {}, spec, status } = workload as Workload;
  if (kind === "Deployment") return status?.conditions?.find(({ type }) => type === "ReplicaFailure")?.message;
  // Only events tell it of the other kinds, and they outlast their cause.
  if (kind === "StatefulSet" && (status?.replicas ?? 0) >= (spec?.replicas ?? 1)) return undefined;
  // Under a small quota, Jobs take turns.
  const jobs = kind === "Job" ? await api.list<V1Job>({ apiVersion: "batch/v1", kind }, namespace) : [];
  if (jobs.some((job) => job.status?.active)) return undefined;
  const refused = await readRefusedPods(api, namespace);
  return refused.find(({ controller }) => controller === `${kind} ${namespace}/${name}`)?.message;
}
