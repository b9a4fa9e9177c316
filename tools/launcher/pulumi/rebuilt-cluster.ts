import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { mark } from "../../../components/ownership/state-refusals.ts";
import { declaredObjects } from "../drift/declared.ts";
import type { ExportedState } from "../drift/exported-state.ts";

const namespace = (name: string) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } });

/**
 * The ID of a cluster that has nothing of a stack's data layer, although the state has one: it was rebuilt, as people do with
 * clusters for development. The program builds the layer anew only where `cluster.takeOver` allows it. Undefined for others.
 */
export async function rebuiltCluster(api: ClusterApi, state: ExportedState): Promise<string | undefined> {
  const isDeployed = declaredObjects(state).some(
    ({ kind, metadata }) => kind === "Namespace" && metadata.name === mark.namespace,
  );
  if (!isDeployed || (await api.read(namespace(mark.namespace)))) return undefined;
  return (await api.read(namespace("kube-system")))?.metadata.uid;
}
