import { objectsOf, title, type KindFilter, type KubernetesObject, type Resource } from "../kubernetes/objects.ts";
import { applyPatches } from "../network/patches.ts";

/** The fewest pods that a workload runs. */
export interface Minimum {
  /** Undefined if unknown. */
  readonly count: number | undefined;
  /** The title of the autoscaler that sets it. */
  readonly autoscaler?: string;
}

const replicatedKinds = new Set([
  "Deployment",
  "StatefulSet",
  "ReplicaSet",
  "ReplicationController",
  "Rollout",
  "CloneSet",
  "DeploymentConfig",
]);

/** The kinds that decide how many pods a budget selects. */
export const scalingKinds: readonly string[] = [...replicatedKinds, "Pod", "HorizontalPodAutoscaler", "ScaledObject"];

export function isReplicated({ kind, partial, template }: KubernetesObject): boolean {
  return replicatedKinds.has(kind) && !partial && !template?.spec.isPartial;
}

const isAutoscaler: KindFilter = (group, kind) =>
  (group === "autoscaling" && kind === "HorizontalPodAutoscaler") || (group === "keda.sh" && kind === "ScaledObject");

/** The replicas of a stack's workloads, of which autoscalers override `spec.replicas`. */
export class Replicas {
  private readonly autoscaled = new Map<string, Minimum>();

  constructor(resources: readonly Resource[]) {
    for (const object of applyPatches(resources.flatMap((resource) => objectsOf(resource, isAutoscaler)))) {
      const spec = object.value.get("spec");
      const name = spec.get("scaleTargetRef", "name").text();
      if (name === undefined || object.namespace === undefined) continue;
      const kind = spec.get("scaleTargetRef", "kind").text("?") ?? "Deployment";
      const minimum = spec.get(object.group === "keda.sh" ? "minReplicaCount" : "minReplicas");
      // KEDA scales to zero, but a drain matters only while there is a pod.
      const count = minimum.isUnknownOrOmitted ? undefined : minimum.integer() || 1;
      this.autoscaled.set(`${object.namespace}/${kind}/${name}`, { count, autoscaler: title(object) });
    }
  }

  minimumOf(object: KubernetesObject): Minimum {
    if (!isReplicated(object)) return { count: object.kind === "Pod" ? 1 : undefined };
    const replicas = object.value.get("spec", "replicas");
    const autoscaled = this.autoscaled.get(`${object.namespace}/${object.kind}/${object.name}`);
    return autoscaled ?? { count: replicas.isUnknown ? undefined : (replicas.integer() ?? 1) };
  }
}
