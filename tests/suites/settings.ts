/** Settings that suites have from their first update on. */

/** The keys are paths, as `pulumi config set --path` takes them. */
export type SettingValues = Readonly<Record<string, string | number | boolean>>;

/** The arguments with which Pulumi sets these values. */
export const setAll = (values: SettingValues): string[] => [
  ...["config", "set-all", "--path"],
  ...Object.entries(values).map(([path, value]) => `--plaintext=bana-data-layer:${path}=${value}`),
];

/** Most tests keep their tables in `public`, which the default does not capture. */
export const allSchemas: SettingValues = Object.fromEntries(
  ["public", "pricing", "allocation", "inventory", "finance", "payment", "sale"].map((schema, index) => [
    `debezium.capture[${index}]`,
    schema,
  ]),
);

const collection = "search.collections.acknowledged";

/** The topic and the search collection of the clients in tests/e2e/support/nodes/writers.ts. */
export const forWriters: SettingValues = {
  'kafka.topics["nx.written"].partitions': 3,
  "kafka.storage": "5Gi",
  [`${collection}.documents`]: "public.acknowledged_documents",
  [`${collection}.fields[0].name`]: "number",
  [`${collection}.fields[0].type`]: "int64",
  [`${collection}.changes["public.acknowledged"]`]: "id",
  // Leaves connections for the search workers.
  "pgbouncer.defaultPoolSize": 16,
};

/** The topic of the clients in tests/e2e/support/nodes/steady-clients.ts. */
export const forSteadyClients: SettingValues = { 'kafka.topics["nx.steady"].partitions': 3, "kafka.storage": "5Gi" };

/** The search collection of tests/e2e/support/faults/ledger.mjs. */
export const forLedger: SettingValues = {
  "search.collections.items.documents": "public.item_documents",
  "search.collections.items.fields[0].name": "version",
  "search.collections.items.fields[0].type": "int32",
  'search.collections.items.changes["public.items"]': "id",
};

/** What tests/e2e/support/host-service.mjs uses, and a client with a database of its own. */
export const forHostService: SettingValues = {
  "search.collections.customers.documents": "sale.customer_documents",
  "search.collections.customers.fields[0].name": "name",
  "search.collections.customers.fields[0].type": "string",
  'search.collections.customers.changes["sale.customers"]': "id",
  'kafka.topics["nx.latest"].partitions': 2,
  'kafka.topics["nx.latest"].config["cleanup.policy"]': "compact",
  "clients.reports.postgresql.database": "reports",
  "postgresql.maxConnections": 200,
};

/** For tests of PostgreSQL alone, which only have to wait for the other stores' replicas. */
export const fewOtherPods: SettingValues = {
  "redis.replicasPerMaster": 0,
  "redis.minReplicasToWrite": 0,
  "typesense.replicas": 1,
  "debezium.workers": 1,
};

/** For tests that restart every store several times. Each store still replicates, with fewer pods to wait for. */
export const fewerReplicas: SettingValues = { "redis.replicasPerMaster": 1, "redis.minReplicasToWrite": 0 };

/** The client and the topic of tests/e2e/support/generations.ts. */
export const forGenerations: SettingValues = {
  ...forSteadyClients,
  "clients.reports.postgresql.write[0]": "sale",
  "clients.reports.redis.prefixes[0]": "rotated:",
  "clients.reports.kafka.write[0]": "nx.steady",
  "clients.reports.typesense.write[0]": "rotated",
  // The client's pools then fit the servers' connections.
  "pgbouncer.maxDatabaseConnections": 25,
};
