import type { V1APIResourceList } from "@kubernetes/client-node";
import { setCommand } from "../../settings/commands.ts";
import { monitoringInUse, type Settings } from "../../settings/index.ts";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { Refusal } from "../../contract/messages.ts";

const group = "monitoring.coreos.com";

/** Whether the cluster serves each kind of the Prometheus operator. Unlike CRDs, API discovery is open to every user. */
export async function operatorKinds(cluster: ClusterApi) {
  const { state, object } = await cluster.lookUp<V1APIResourceList>(`/apis/${group}/v1`);
  return ["podmonitors", "prometheusrules"].map((plural) => {
    const isMissing = object?.resources.every(({ name }) => name !== plural);
    return { kind: `${plural}.${group}`, state: isMissing ? "absent" : state };
  });
}

/** The settings with the way to find metrics that fits the cluster, unless they choose one. */
export async function withDiscovery(cluster: ClusterApi, settings: Settings): Promise<Settings> {
  const { monitoring } = settings;
  if (monitoringInUse(monitoring) === undefined || monitoring.discovery !== undefined) return settings;
  const kinds = await operatorKinds(cluster);
  if (kinds.some(({ state }) => state === "forbidden")) {
    throw new Refusal(
      `This user of the cluster may not read /apis/${group}/v1, and a wrong guess would delete the alerts. With the Prometheus ` +
        `operator, run ${setCommand("monitoring.discovery", "pod-monitors")}; without it, set \`annotations\``,
    );
  }
  const known = kinds.every(({ state }) => state === "found");
  const discovery = known ? "pod-monitors" : "annotations";
  return { ...settings, monitoring: { ...monitoring, discovery } };
}
