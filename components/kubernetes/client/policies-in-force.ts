/** The network policies of a running layer. They tell which operators, clients and Prometheus its last update had. */
import type { V1NetworkPolicy, V1NetworkPolicyPeer } from "@kubernetes/client-node";
import type { ClusterApi } from "./api.ts";

/** The network policies of a namespace as they are now. */
export const policiesInForce = (cluster: ClusterApi, namespace: string): Promise<readonly V1NetworkPolicy[]> =>
  cluster.itemsAt(`/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`);

/** The namespace that a policy of this program selects. */
export const namespaceOf = (peer: V1NetworkPolicyPeer | undefined): string | undefined =>
  peer?.namespaceSelector?.matchLabels?.["kubernetes.io/metadata.name"];

/** The namespaces that the policies `allow-…from-SOURCE` let into one of the layer's. */
export async function admittedTo(
  cluster: ClusterApi,
  namespace: string,
  source: "operator" | "clients" | "prometheus",
): Promise<readonly string[]> {
  return (
    (await policiesInForce(cluster, namespace))
      .filter(({ metadata }) => metadata?.name?.endsWith(`-from-${source}`))
      // The client library's model has another name for `from`.
      .flatMap(({ spec }) => (spec?.ingress ?? []) as readonly { readonly from?: readonly V1NetworkPolicyPeer[] }[])
      .flatMap(({ from = [] }) => from.flatMap((peer) => namespaceOf(peer) ?? []))
  );
}
