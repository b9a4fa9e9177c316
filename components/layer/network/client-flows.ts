import { clientsOf, type ClientSettings, type ClientsSettings } from "../../settings/clients.ts";
import type { ByStore, StoreName } from "../../settings/store-names.ts";
import { backend, only, type Endpoint } from "../../contract/endpoint.ts";
import { isOwnNamespace } from "../../contract/names.ts";
import type { ReconciledStore } from "../../contract/reconcilers.ts";
import { postgresqlReconcile } from "../../stores/postgresql/reconcile/endpoint.ts";
import { redis } from "../../stores/redis/endpoint.ts";
import { typesense, typesenseKeys } from "../../stores/typesense/endpoint.ts";
import type { Flow } from "./flow.ts";

/** The ends that depend on a store's implementation. */
export interface ClientEnds {
  readonly primary: Endpoint;
  readonly poolers: Endpoint;
  readonly brokers: Endpoint;
}

type Client = Pick<ClientSettings, "namespace" | "podLabels" | "egressPolicy"> & { readonly name: string };

/** An egress policy would cut pods in a namespace of others off from everything else, unless their egress is denied already. */
function flowOf({ name, namespace, podLabels: pods, egressPolicy }: Client, to: Endpoint, store: string): Flow {
  const [ingress, egress] = [`allow-${store}-from-clients`, `allow-client-${name}`];
  const flow = { to, ingress, reason: "A service that is declared in `clients` connects with its own login." };
  if (isOwnNamespace(namespace)) return { ...flow, from: { namespace, pods, ports: {} }, egress };
  return { ...flow, from: { foreignNamespace: namespace, pods, ports: {} }, ...(egressPolicy && { egress }) };
}

/** From each of the setting `clients` to the ports where it logs in. All pods of `nx-backend` reach these anyway. */
export function clientFlows(clients: ClientsSettings, { poolers, brokers }: ClientEnds): readonly Flow[] {
  const ends: ByStore<Endpoint> = { postgresql: poolers, redis: only(redis, "redis"), kafka: brokers, typesense };
  return (Object.keys(ends) as StoreName[]).flatMap((store) =>
    clientsOf(clients, store)
      .filter(({ namespace }) => namespace !== backend.namespace)
      .map((client) => flowOf(client, ends[store], store)),
  );
}

/** Redis' Job has the labels, and so the connections, of its init Job. */
export function reconcilerFlows(stores: readonly ReconciledStore[], { primary }: ClientEnds): readonly Flow[] {
  const flows: Partial<Record<ReconciledStore, Flow>> = {
    postgresql: {
      from: postgresqlReconcile,
      to: primary,
      egress: "allow-reconcile-to-primary",
      ingress: "allow-from-reconcile",
      reason: "A Job applies the clients' roles, extensions and timeouts.",
    },
    typesense: {
      from: typesenseKeys,
      to: typesense,
      egress: "allow-keys-to-typesense",
      ingress: "allow-typesense-from-keys",
      reason: "A dedicated pod keeps the clients' API keys in Typesense up to date.",
    },
  };
  return stores.flatMap((store) => flows[store] ?? []);
}
