import { BlockList, isIPv4 } from "node:net";
import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { apiServerDefaults as defaults } from "../settings/cluster.ts";
import { kindOf, type PlannedResource } from "../capacity/workload.ts";
import { error, warning, type Finding } from "../cluster/finding.ts";
import type { ClusterApi } from "../cluster/api.ts";
import { usesCloudNativePg, usesStrimzi } from "../operators/installed.ts";
import { mayExist } from "./live.ts";

interface EndpointSlice {
  readonly endpoints?: readonly { readonly addresses: readonly string[] }[] | null;
  readonly ports?: readonly { readonly port?: number }[] | null;
}

type ApiServer = Settings["cluster"]["apiServer"];

const same = (a: readonly unknown[], b: readonly unknown[]) => JSON.stringify(a) === JSON.stringify(b);

/** What of the API server is outside of the settings: its addresses and ports behind the Service `kubernetes`. */
async function outside(cluster: ClusterApi, settings: Settings): Promise<ApiServer> {
  // Only operators and their pods reach the API server.
  if (!usesCloudNativePg(settings) && !usesStrimzi(settings)) return { cidrs: [], ports: [] };
  const { cidrs, ports } = settings.cluster.apiServer;
  const path = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes";
  const { object: slice } = await cluster.lookUp<EndpointSlice>(path);
  const allowed = new BlockList();
  for (const [address = "", prefix] of cidrs.map((cidr) => cidr.split("/"))) allowed.addSubnet(address, Number(prefix));
  const addresses = (slice?.endpoints ?? []).flatMap((endpoint) => endpoint.addresses);
  return {
    cidrs: addresses.filter((each) => isIPv4(each) && !allowed.check(each)).map((each) => `${each}/32`),
    ports: (slice?.ports ?? []).flatMap(({ port }) => (port === undefined || ports.includes(port) ? [] : [port])),
  };
}

/** The settings with the API server's own addresses and ports, where the settings have only the defaults. */
export async function withApiServer(cluster: ClusterApi, settings: Settings): Promise<Settings> {
  const { cidrs, ports } = settings.cluster.apiServer;
  const more = await outside(cluster, settings);
  const apiServer = {
    cidrs: same(cidrs, defaults.cidrs) ? [...cidrs, ...more.cidrs] : cidrs,
    ports: same(ports, defaults.ports) ? [...ports, ...more.ports] : ports,
  };
  return { ...settings, cluster: { ...settings.cluster, apiServer } };
}

/** Whether the network policies let the operators' pods reach the API server. */
export async function checkApiServer(
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const { cidrs, ports } = await outside(cluster, settings);
  const missing = [
    ...cidrs.map((cidr) => ({ key: "cidrs", value: cidr, index: settings.cluster.apiServer.cidrs.length })),
    ...ports.map((port) => ({ key: "ports", value: String(port), index: settings.cluster.apiServer.ports.length })),
  ];
  if (missing.length === 0) return [];
  const made = planned.filter((resource) => kindOf(resource) === "Cluster" || kindOf(resource) === "Kafka");
  // Where it runs all the same, the cluster's network lets these pods through.
  const runs = (await Promise.all(made.map((resource) => mayExist(cluster, resource)))).includes(true);
  return missing.map(({ key, value, index }) => {
    const text =
      `cluster.apiServer.${key}: the API server is at ${value}, which the network policies of PostgreSQL's and Kafka's operators ` +
      `would close. Add it: ${setCommand(["cluster", "apiServer", key, index], value)}`;
    return runs ? warning(text) : error(text);
  });
}
