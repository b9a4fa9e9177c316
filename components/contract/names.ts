import { operatorsNamespace, strimziNamespace } from "../settings/operator-namespaces.ts";

export { operatorsNamespace, strimziNamespace };

/** BANA's namespaces, all with restricted Pod Security and default-deny network policies. */
export const namespaces = ["nx-backend", "nx-app", "nx-persistent", "nx-broker", "nx-search", "nx-internal"] as const;

export const isOwnNamespace = (name: string): name is (typeof namespaces)[number] =>
  (namespaces as readonly string[]).includes(name);

/** Namespace of cert-manager, if this program installs it. */
export const certManagerNamespace = "cert-manager" as const;

export type Namespace =
  (typeof namespaces)[number] | typeof operatorsNamespace | typeof strimziNamespace | typeof certManagerNamespace;

/** Kafka's user for Debezium. */
export const captureUser = "nx.debezium";

/** Kafka's user for the search workers. */
export const searchUser = "nx.search-worker";

/** PostgreSQL's roles for Debezium and for the search workers. */
export const readerRoles = { capture: "cdc_user", search: "search_user" } as const;

/** The applications' database. */
export const database = "nx_seller_core";

/** Debezium's publication and replication slot. */
export const captureNames = { publication: "nx_cdc", slot: "nx_debezium" } as const;

/** The CronJob that rehearses a recovery of PostgreSQL. */
export const drillName = "nx-postgresql-drill";

/** Labels of every object of the data layer. */
export const commonLabels = {
  "app.kubernetes.io/part-of": "bana-data-layer",
  "app.kubernetes.io/managed-by": "pulumi",
};

/** The query that makes the API server list only what is part of the data layer. */
export const ofLayer = `labelSelector=app.kubernetes.io/part-of%3D${commonLabels["app.kubernetes.io/part-of"]}`;

/** Whether labels are those of a pod of the data layer. Unlike its objects, its pods may be managed by an operator. */
export const isPartOfDataLayer = (labels: Readonly<Record<string, string>> = {}): boolean =>
  labels["app.kubernetes.io/part-of"] === commonLabels["app.kubernetes.io/part-of"];

/** Whether labels are those of an object of the data layer. */
export const isOfDataLayer = (labels: Readonly<Record<string, string>> = {}): boolean =>
  Object.entries(commonLabels).every(([key, value]) => labels[key] === value);

/** The DNS name of a Service, valid in every namespace. */
export const serviceHost = (service: string, namespace: Namespace) => `${service}.${namespace}.svc.cluster.local`;
