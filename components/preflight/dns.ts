import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { warning, type Finding } from "../cluster/finding.ts";
import type { ClusterApi } from "../cluster/api.ts";

interface DaemonSet {
  readonly spec: {
    readonly template: { readonly spec: { readonly containers: readonly { readonly args?: readonly string[] }[] } };
  };
}

/** Whether the network policies let pods reach NodeLocal DNSCache, which answers at an address of the node. */
export async function checkDns(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const path = "/apis/apps/v1/namespaces/kube-system/daemonsets/node-local-dns";
  const { object: cache } = await cluster.lookUp<DaemonSet>(path);
  if (!cache || settings.cluster.dns.cidrs.length > 0) return [];
  const args = cache.spec.template.spec.containers.flatMap((container) => container.args ?? []);
  const addresses = (args[args.indexOf("-localip") + 1] ?? "169.254.20.10").split(",");
  const commands = addresses.map((address, index) => setCommand(["cluster", "dns", "cidrs", index], `${address}/32`));
  return [
    warning(
      `cluster.dns.cidrs: this cluster has NodeLocal DNSCache at ${addresses.join(" and ")}, which is no pod. If names do not resolve ` +
        `in the layer's pods, let them reach it: ${commands.join(" and ")}`,
    ),
  ];
}
