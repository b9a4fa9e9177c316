/** How far the rollout of a Deployment or StatefulSet is. Only reads. */
import type { ClusterApi } from "../client/api.ts";
import type { PodStatus } from "../client/container-problems.ts";
import { firstPending, readDownPods } from "./lost-pods.ts";
import { podsOf, readObstacles, stuckOnFormerImage, type Workload } from "./obstacles.ts";
import type { Pending } from "./wait.ts";

export interface Rollout extends Pending {
  /** The controller replaces these one at a time, but a store's first new pod may need the others to become ready. */
  readonly outdated?: readonly PodStatus[];
  /** If only lost pods are unready, this names them and their causes. */
  readonly lacksOnly?: string;
}

const unobserved = "the controller has not observed the change";

/** Returns undefined if the rollout is complete. */
export async function readRollout(api: ClusterApi, live: Workload, pollMs: number): Promise<Rollout | undefined> {
  const status = pendingRollout(live);
  if (status === undefined) return undefined;
  if (status === unobserved) return { status, stage: status };
  const pods = await podsOf(api, live, pollMs);
  const { observedGeneration, replicas, updatedReplicas, readyReplicas = 0 } = live.status ?? {};
  // A Deployment does not count the pods that terminate.
  const down = await readDownPods(
    api,
    pods.filter(({ metadata }) => live.kind !== "Deployment" || !metadata.deletionTimestamp),
  );
  const lost = down.filter(({ isLost }) => isLost).map(({ cause }) => cause);
  const withLost = { ...live, status: { ...live.status, readyReplicas: readyReplicas + lost.length } };
  if (readyReplicas > 0 && pendingRollout(withLost) === undefined) return { lacksOnly: lost.join("; ") };
  const mayLoadData = pods.length > 0 && pods.every((pod) => pod.status?.phase === "Running");
  return {
    status: [status, ...firstPending(pods)].join("; "),
    stage: [observedGeneration, replicas, updatedReplicas, readyReplicas].join(),
    needsMs: mayLoadData ? startupMs(live) : 0,
    obstacles: new Map([
      ...(await readObstacles(api, live, pods)),
      ...down.map(({ name, cause }) => [name, cause] as const),
    ]),
    outdated: stuckOnFormerImage(live, pods),
  };
}

/** Why the rollout is not complete; undefined if all pods match the spec and are ready. */
export function pendingRollout({ metadata, spec, status }: Workload): string | undefined {
  const wanted = spec?.replicas ?? 1;
  const { observedGeneration = 0, replicas = 0, updatedReplicas = 0, readyReplicas = 0 } = status ?? {};
  if (observedGeneration < (metadata?.generation ?? 0)) return unobserved;
  if (updatedReplicas < Math.min(replicas, wanted)) return `${updatedReplicas} of ${wanted} pods are updated`;
  if (replicas > wanted) return `${replicas - wanted} of ${replicas} pods are pending termination`;
  return readyReplicas < wanted ? `${readyReplicas} of ${wanted} pods are ready` : undefined;
}

/** How long the startup probes let a pod load its data. */
export function startupMs({ spec }: Workload): number {
  const probes = (spec?.template?.spec?.containers ?? []).flatMap(({ startupProbe }) => startupProbe ?? []);
  const seconds = probes.map(({ periodSeconds = 10, failureThreshold = 3 }) => periodSeconds * failureThreshold);
  return Math.max(0, ...seconds) * 1000;
}
