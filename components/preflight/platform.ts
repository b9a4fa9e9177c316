/** Kinds of clusters in which the layer cannot start. */
import { isIPv6 } from "node:net";
import type { V1ClusterRoleBinding, V1Service } from "@kubernetes/client-node";
import type { Settings } from "../settings/index.ts";
import { kindOf, type PlannedResource } from "../layer/capacity/workload.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { refused, warning, type Finding } from "../kubernetes/client/finding.ts";
import { anyMayExist } from "./live.ts";

/** OpenShift gives each namespace a range of user IDs, and refuses pods with others. */
async function userRanges(cluster: ClusterApi): Promise<string | undefined> {
  const { object: namespace } = await cluster.lookUp("/api/v1/namespaces/openshift-config");
  if (namespace === undefined) return undefined;
  const path = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/system:openshift:scc:nonroot-v2";
  const { state, object } = await cluster.lookUp<V1ClusterRoleBinding>(path);
  const group = "system:serviceaccounts:nx-persistent";
  if (state === "forbidden" || object?.subjects?.some(({ name }) => name === group)) return undefined;
  return (
    "OpenShift refuses the fixed user IDs of the stores' images, unless an administrator allows them: `oc adm policy " +
    `add-scc-to-group nonroot-v2 ${group} system:serviceaccounts:nx-broker system:serviceaccounts:nx-search\``
  );
}

async function ipv6First(cluster: ClusterApi): Promise<string | undefined> {
  const { object } = await cluster.lookUp<V1Service>("/api/v1/namespaces/default/services/kubernetes");
  if (!isIPv6(object?.spec?.clusterIP ?? "")) return undefined;
  return "This cluster's first address family is IPv6, and Typesense 27 listens on IPv4 only: use a cluster with IPv4, or with IPv4 first";
}

/** A new layer is refused. One that runs has found a way. */
export async function checkPlatform(
  cluster: ClusterApi,
  _: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const problems = (await Promise.all([userRanges(cluster), ipv6First(cluster)])).filter((text) => text !== undefined);
  if (problems.length === 0) return [];
  const servers = planned.filter((resource) => kindOf(resource) === "StatefulSet");
  const runs = await anyMayExist(cluster, servers);
  return problems.map(runs ? warning : refused);
}
