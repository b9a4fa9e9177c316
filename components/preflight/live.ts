import type { V1NetworkPolicy, V1NetworkPolicyPeer } from "@kubernetes/client-node";
import type { Answer, ClusterApi } from "../cluster/api.ts";
import { kindOf, metadataOf, type PlannedResource } from "../capacity/workload.ts";

/** The object of a planned resource as it is in the cluster. */
export function liveObject(cluster: ClusterApi, resource: PlannedResource): Promise<Answer<object>> {
  const [, version = ""] = resource.type.split(":");
  const root = version.startsWith("core/") ? version.replace("core/", "/api/") : `/apis/${version}`;
  const { namespace, name } = metadataOf(resource);
  return cluster.lookUp<object>(`${root}/namespaces/${namespace}/${kindOf(resource).toLowerCase()}s/${name}`);
}

/** Whether one of the objects exists, or may exist: what an update passed over before must not end it now. */
export const anyMayExist = async (cluster: ClusterApi, resources: readonly PlannedResource[]): Promise<boolean> =>
  (await Promise.all(resources.map((each) => liveObject(cluster, each)))).some(({ state }) => state !== "absent");

/** The network policies of a namespace as they are now. */
export const policiesInForce = (cluster: ClusterApi, namespace: string): Promise<readonly V1NetworkPolicy[]> =>
  cluster.itemsAt(`/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`);

/** The namespace that a policy of this program selects. */
export const namespaceOf = (peer: V1NetworkPolicyPeer | undefined): string | undefined =>
  peer?.namespaceSelector?.matchLabels?.["kubernetes.io/metadata.name"];
