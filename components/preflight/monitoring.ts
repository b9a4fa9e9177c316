import { setCommand } from "../settings/commands.ts";
import { monitoringInUse, type Settings } from "../settings/index.ts";
import { errorUnless, refused, warning, type Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { operatorKinds } from "../layer/monitoring/discovery.ts";
import { admittedTo } from "../kubernetes/client/policies-in-force.ts";

/** Whether the policies in force let a Prometheus read the metrics, from a namespace that exists. */
async function isRead(cluster: ClusterApi): Promise<boolean> {
  const [namespace] = await admittedTo(cluster, "nx-broker", "prometheus");
  return namespace !== undefined && (await cluster.lookUp(`/api/v1/namespaces/${namespace}`)).state !== "absent";
}

/** Whether the cluster has the Prometheus of the settings, and knows the kinds of objects that tell it what to read. */
export async function checkMonitoring(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const monitoring = monitoringInUse(settings.monitoring);
  if (monitoring === undefined) return [];
  const { namespace, discovery } = monitoring;
  const [found, needed] = await Promise.all([
    cluster.lookUp(`/api/v1/namespaces/${namespace}`),
    discovery === "pod-monitors" ? operatorKinds(cluster) : [],
  ]);
  const missing = needed.filter(({ state }) => state === "absent").map(({ kind }) => kind);
  return [
    ...(found.state === "absent"
      ? [
          ((await isRead(cluster)) ? refused : warning)(
            `monitoring.namespace: there is no namespace ${namespace}, so that no Prometheus reads the metrics. Set it to that of ` +
              `yours with ${setCommand("monitoring.namespace", "NAMESPACE")}`,
          ),
        ]
      : []),
    ...(missing.length > 0
      ? [
          errorUnless(
            (await admittedTo(cluster, "nx-broker", "prometheus")).includes(namespace),
            `monitoring.discovery: the CRDs ${missing.join(", ")} are missing. Install the Prometheus operator; or, if your Prometheus ` +
              `finds its targets by annotations, ${setCommand("monitoring.discovery", "annotations")}`,
          ),
        ]
      : []),
  ];
}
