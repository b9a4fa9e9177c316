import type { V1Deployment, V1StatefulSet } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";
import { until } from "../cluster/until.ts";

const TIMEOUT_MS = 20 * 60 * 1000;

type Workload = V1Deployment | V1StatefulSet;

/** Whether resources of this type replace their pods step by step. */
export const hasRollout = (type: string): boolean => /^kubernetes:apps\/v1:(Deployment|StatefulSet)$/.test(type);

/**
 * Ends the update of a Deployment or StatefulSet when its rollout does. Pulumi's provider may read a status from before the
 * change, and end the update before the controller replaces the first pod. Of a Deployment that recreates its pods, it may do so
 * as long as the old pod takes to stop.
 *
 * @param name name of the hook, which no two hooks may share
 */
export const untilRolledOut = (api: ClusterApi, name = "until-rolled-out"): pulumi.ResourceHook =>
  new pulumi.ResourceHook(name, async ({ newOutputs }) => {
    const { name = "", namespace = "", annotations = {} } = (newOutputs as Workload).metadata ?? {};
    if (annotations["pulumi.com/skipAwait"] === "true") return;
    const look = async () => {
      const live = await api.read<Workload>(newOutputs as ObjectReference);
      if (live === undefined) throw new Error(`${namespace}/${name} did not roll out: somebody has deleted it`);
      return pendingRollout(live);
    };
    const pending = await until(look, { timeoutMs: TIMEOUT_MS });
    if (pending !== undefined) throw new Error(`${namespace}/${name} did not roll out: ${pending}`);
  });

/** Why the rollout is not complete; undefined if all pods match the spec and are ready. */
export function pendingRollout({ metadata, spec, status }: Workload): string | undefined {
  const wanted = spec?.replicas ?? 1;
  const { observedGeneration = 0, replicas = 0, updatedReplicas = 0, readyReplicas = 0 } = status ?? {};
  if (observedGeneration < (metadata?.generation ?? 0)) return "the controller has not observed the change";
  if (replicas !== wanted) return `${replicas} of ${wanted} pods exist`;
  if (updatedReplicas < wanted) return `${updatedReplicas} of ${wanted} pods are updated`;
  if (readyReplicas < wanted) return `${readyReplicas} of ${wanted} pods are ready`;
  return undefined;
}
