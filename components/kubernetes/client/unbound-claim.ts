import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import type { ClusterApi } from "./api.ts";

/** Whether a claim is known to have no volume yet, so that no pod has run with it. */
export async function isUnbound(api: ClusterApi, namespace: string, claim: string): Promise<boolean> {
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim}`;
  return (await api.lookUpAgain<V1PersistentVolumeClaim>(path)).object?.status?.phase === "Pending";
}
