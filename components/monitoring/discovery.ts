import { monitoringInUse, type Settings } from "../settings/index.ts";
import type { ClusterApi } from "../cluster/api.ts";

/** Kinds of the Prometheus operator that tell it what to read, and when to call somebody. */
const kinds = ["podmonitors", "prometheusrules"].map((plural) => `${plural}.monitoring.coreos.com`);

/** Whether the cluster knows each of them. */
export const operatorKinds = (cluster: ClusterApi) =>
  Promise.all(
    kinds.map(async (kind) => {
      const { state } = await cluster.lookUp(`/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${kind}`);
      return { kind, state };
    }),
  );

/** The settings with the way to find metrics that fits the cluster, unless they choose one. */
export async function withDiscovery(cluster: ClusterApi, settings: Settings): Promise<Settings> {
  const { monitoring } = settings;
  if (monitoringInUse(monitoring) === undefined || monitoring.discovery !== undefined) return settings;
  const known = (await operatorKinds(cluster)).every(({ state }) => state === "found");
  const discovery = known ? "pod-monitors" : "annotations";
  return { ...settings, monitoring: { ...monitoring, discovery } };
}
