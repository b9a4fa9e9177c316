import type { V1NetworkPolicy } from "@kubernetes/client-node";
import { clientsOf, type ClientSettings } from "../settings/clients.ts";
import { removeCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import type { ClusterApi, List } from "../cluster/api.ts";
import { errorUnless, warning, type Finding } from "../cluster/finding.ts";
import { admittedTo } from "../cluster/policies-in-force.ts";
import { isOfDataLayer, isOwnNamespace, namespaces } from "../contract/names.ts";
import { selects } from "../ownership/hand-made/comparison/selector.ts";

/** Whether the clients' namespaces are as the settings say. */
export async function checkClients(cluster: ClusterApi, { clients, kafka }: Settings): Promise<readonly Finding[]> {
  const foreign = Object.entries(clients).filter(([, { namespace }]) => !isOwnNamespace(namespace));
  const findings = (await Promise.all(foreign.map(([name, client]) => checkNamespace(cluster, name, client)))).flat();
  const ofKafka = clientsOf(clients, "kafka").map(({ name }) => `clients.${name}.kafka`);
  if (kafka.implementation === "strimzi" || ofKafka.length === 0) return findings;
  const text =
    `${ofKafka.join(", ")}: Kafka on StatefulSets enforces no rights. Each login can read and write all topics, ` +
    "including every change event, and change other users. Only kafka.implementation strimzi enforces the prefixes";
  return [...findings, warning(text)];
}

async function checkNamespace(cluster: ClusterApi, name: string, client: ClientSettings): Promise<readonly Finding[]> {
  const { namespace, podLabels, egressPolicy } = client;
  if ((await cluster.lookUp(`/api/v1/namespaces/${namespace}`)).state === "absent") {
    const create = `kubectl create namespace ${namespace}`;
    const admitted = await Promise.all(namespaces.map((own) => admittedTo(cluster, own, "clients")));
    return [
      errorUnless(
        admitted.flat().includes(namespace),
        `clients.${name}.namespace: there is no namespace ${namespace}. Create it: \`${create}\``,
      ),
    ];
  }
  if (!egressPolicy) return [];
  const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
  const deniesEgress = ({ metadata, spec }: V1NetworkPolicy) =>
    !isOfDataLayer(metadata?.labels) &&
    spec?.policyTypes?.includes("Egress") === true &&
    selects(spec.podSelector ?? {}, podLabels);
  const policies = (await cluster.lookUp<List<V1NetworkPolicy>>(path)).object?.items;
  if (policies === undefined || policies.some(deniesEgress)) return [];
  return [
    errorUnless(
      policies.some(
        ({ metadata, spec }) =>
          metadata?.name === `allow-client-${name}` && selects(spec?.podSelector ?? {}, podLabels),
      ),
      `clients.${name}.egressPolicy: no NetworkPolicy in namespace ${namespace} restricts the egress of these pods, so the data ` +
        `layer's would cut them off from everything else. They need none: ${removeCommand(["clients", name, "egressPolicy"])}`,
    ),
  ];
}
