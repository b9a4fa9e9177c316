/** Who still connects in clear text at `tls.mode: offered`. Kafka and Typesense cannot tell. */
import type { V1Pod } from "@kubernetes/client-node";
import type { ClusterApi, Sent } from "../../../components/kubernetes/client/api.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { isPartOfDataLayer } from "../../../components/contract/names.ts";
import { redis } from "../../../components/stores/redis/endpoint.ts";
import type { Kubectl } from "../cluster/kubectl.ts";
import { clientCommand } from "../connect/client.ts";
import { watchedNamespaces } from "../pulumi/stack.ts";
import type { Served } from "./certificates.ts";
import { execIn } from "./store-checks.ts";

const pooler = {
  args: ["--no-align", "--expanded", "--command=show clients"],
  address: /^addr\|(.*)$(?:\n(?!tls\|).*)*\ntls\|$/gm,
};

/** By the script of a store's client: its arguments, and the pattern of an address in clear text in its answer. */
const questions: Readonly<Record<string, { args: readonly string[]; address: RegExp } | undefined>> = {
  pgbouncer: pooler,
  pooler,
  postgresql: {
    args: [
      ...["--no-psqlrc", "--no-align", "--tuples-only", "--quiet", "--command=set search_path = pg_catalog, pg_temp"],
      "--command=select host(client_addr) from pg_stat_activity join pg_stat_ssl using (pid) where not ssl",
    ],
    address: /^(.+)$/gm,
  },
  "redis-cluster": {
    args: ["client", "list"],
    address: new RegExp(`^id=\\d+ addr=\\[?(\\S+?)]?:\\d+ laddr=\\S+:${redis.port} `, "gm"),
  },
};

/** The addresses in a server's answer, without those of its own pod. */
export function clearTextAddresses(script: string, answer: string): string[] {
  const found = [...answer.matchAll(questions[script]?.address ?? /(?!)/g)].map(([, address = ""]) => address);
  return found.filter((address) => !["127.0.0.1", "::1", "unix"].includes(address));
}

/** One line for each client, with the stores that it uses in clear text. */
export async function clearTextClients(
  kubectl: Kubectl,
  api: ClusterApi,
  served: readonly Served[],
): Promise<string[]> {
  const [uses, pods] = await Promise.all([
    Promise.all(served.map(({ connection, pod }) => ask(kubectl, connection, pod))),
    readPods(api),
  ]);
  const stores = new Map<string, Set<string>>();
  for (const { address, title } of uses.flat()) {
    const { metadata } = pods.find(({ status }) => status?.phase === "Running" && status.podIP === address) ?? {};
    // The step to `required` moves the layer's own pods.
    if (isPartOfDataLayer(metadata?.labels)) continue;
    const client = metadata ? `${metadata.namespace}/${metadata.name}` : address;
    stores.set(client, (stores.get(client) ?? new Set<string>()).add(title));
  }
  return [...stores].map(([client, titles]) => `${client}: ${[...titles].join("; ")}`).sort();
}

async function ask(kubectl: Kubectl, connection: Connection, pod: string) {
  const { client, namespace, protocol, title } = connection;
  const script = client?.script ?? protocol;
  const question = questions[script];
  if (!client || !question) return [];
  const command = clientCommand(connection, client, question.args);
  const { code, stdout, stderr } = await execIn(kubectl, { namespace, pod, container: client.container, command });
  if (code !== 0) throw new Error(`${pod} did not list its clients: ${stderr}`);
  return clearTextAddresses(script, stdout).map((address) => ({ address, title }));
}

/** Clients may be in any namespace. A user who may not list all pods sees the addresses of the others. */
async function readPods(api: ClusterApi): Promise<readonly Sent<V1Pod>[]> {
  const { object: all } = await api.lookUp<{ items: readonly Sent<V1Pod>[] }>("/api/v1/pods");
  return all?.items ?? (await Promise.all(watchedNamespaces.map((name) => api.pods<Sent<V1Pod>>(name)))).flat();
}
