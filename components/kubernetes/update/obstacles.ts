/** Why the pods of a Deployment, StatefulSet or Job do not start, where waiting will probably not help. Only reads. */
import type { V1Deployment, V1Job, V1StatefulSet } from "@kubernetes/client-node";
import type { ClusterApi, Sent } from "../client/api.ts";
import { containerProblems, crashes, isImageProblem, podProblemLine } from "../client/container-problems.ts";
import type { PodStatus } from "../client/container-problems.ts";
import { readRefusedPods } from "../client/refused-pods.ts";
import { pollPods } from "./poll.ts";

export type Workload = Sent<V1Deployment & V1StatefulSet & V1Job>;

export const podsOf = (api: ClusterApi, { metadata, spec }: Workload, pollMs: number) =>
  pollPods(api, metadata?.namespace ?? "", spec?.selector?.matchLabels ?? {}, pollMs);

export const revisionOf = ({ metadata: { labels = {} } }: PodStatus) =>
  labels["controller-revision-hash"] ?? labels["pod-template-hash"];

const byAge = (a: PodStatus, b: PodStatus) =>
  (a.metadata.creationTimestamp ?? "").localeCompare(b.metadata.creationTimestamp ?? "");

/** What keeps the workload's newest revision from starting, by the name of the pod or workload. */
export async function readObstacles(api: ClusterApi, workload: Workload, pods: readonly PodStatus[]) {
  const newest = workload.status?.updateRevision ?? pods.toSorted(byAge).map(revisionOf).at(-1);
  const updated = pods.filter((pod) => revisionOf(pod) === newest);
  const problems = [...containerProblems(updated), ...crashes(updated)];
  const obstacles = new Map(problems.map((problem) => [problem.pod, podProblemLine(problem)]));
  const refusal = await readRefusal(api, workload);
  return refusal === undefined ? obstacles : obstacles.set("FailedCreate", `it cannot create its pods: ${refusal}`);
}

/** The pods of a StatefulSet that cannot pull the image of a former revision. */
export const stuckOnFormerImage = ({ status }: Workload, pods: readonly PodStatus[]): PodStatus[] =>
  pods
    .filter((pod) => status?.updateRevision !== undefined && revisionOf(pod) !== status.updateRevision)
    .filter((pod) => containerProblems([pod]).some(isImageProblem));

async function readRefusal(api: ClusterApi, workload: Workload): Promise<string | undefined> {
  const { kind = "", metadata: { name = "", namespace = "" } = {}, spec, status } = workload;
  if (kind === "Deployment") return status?.conditions?.find(({ type }) => type === "ReplicaFailure")?.message;
  // The other kinds report a refused pod only in events, which outlast their cause.
  if (kind === "StatefulSet" && (status?.replicas ?? 0) >= (spec?.replicas ?? 1)) return undefined;
  // Under a small quota, Jobs take turns.
  const jobs = kind === "Job" ? await api.list<V1Job>({ apiVersion: "batch/v1", kind }, namespace) : [];
  if (jobs.some((job) => job.status?.active)) return undefined;
  const refused = await readRefusedPods(api, namespace);
  return refused.find(({ controller }) => controller === `${kind} ${namespace}/${name}`)?.message;
}
