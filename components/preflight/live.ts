import type { V1PodSpec, V1StatefulSet } from "@kubernetes/client-node";
import type { Answer, ClusterApi, Sent } from "../kubernetes/client/api.ts";
import { kindOf, metadataOf, type PlannedResource } from "../layer/capacity/workload.ts";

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

/** The pod template of Redis as it is now. Every layer has it, with what the setting `pods` gives to all pods. */
export async function podSpecInForce(cluster: ClusterApi): Promise<Sent<V1PodSpec> | undefined> {
  return (await liveStatefulSet(cluster, "nx-broker", "nx-redis"))?.spec?.template?.spec;
}

export async function liveStatefulSet(cluster: ClusterApi, namespace: string, name: string) {
  return (await cluster.lookUp<Sent<V1StatefulSet>>(`/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`))
    .object;
}

/** The image that has written a StatefulSet's data. Unknown during a rollout: the template's may never have started. */
export const rolledOutImage = ({ spec, status }: Sent<V1StatefulSet> = {}): string | undefined =>
  status?.currentRevision === status?.updateRevision ? spec?.template?.spec?.containers?.[0]?.image : undefined;
