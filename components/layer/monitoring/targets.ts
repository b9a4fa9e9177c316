import { usesSearch } from "../../settings/search.ts";
import { only, type Endpoint } from "../../contract/endpoint.ts";
import { kafkaExporter } from "../../stores/kafka/statefulset/endpoint.ts";
import { exporter as strimziExporter, nodeMetrics } from "../../stores/kafka/strimzi/endpoints.ts";
import { certManagerController, strimzi } from "../operators/endpoints.ts";
import { installsCertManager, installsStrimzi, usesCloudNativePg, usesStrimzi } from "../operators/installed.ts";
import { database, poolers } from "../../stores/postgresql/cloudnative-pg/endpoints.ts";
import {
  pgbouncerExporter,
  postgresqlExporter,
  replicaExporter,
} from "../../stores/postgresql/statefulset/exporters/endpoints.ts";
import { redisExporter } from "../../stores/redis/endpoint.ts";
import { searchWorkers } from "../../stores/search/endpoint.ts";
import { typesense, typesenseExporter, urlAt } from "../../stores/typesense/endpoint.ts";
import { ofAllStores } from "../../settings/store-names.ts";

/** What Prometheus reads. */
export interface Target {
  readonly name: string;
  /** Pods with a single port. */
  readonly endpoint: Endpoint;
  /** Whose metrics they are, for people. */
  readonly of: string;
  /** @default /metrics */
  readonly path?: string;
  readonly params?: Readonly<Record<string, string>>;
}

/** Settings that decide what there is to read. */
export type TargetSettings = Parameters<typeof installsCertManager>[0] &
  Parameters<typeof installsStrimzi>[0] &
  Parameters<typeof usesSearch>[0] & { readonly tls: Parameters<typeof urlAt>[0] };

const postgresql = (settings: TargetSettings): readonly Target[] =>
  usesCloudNativePg(settings)
    ? [
        { name: "postgresql", endpoint: only(database, "metrics"), of: "PostgreSQL's servers" },
        { name: "pgbouncer", endpoint: only(poolers, "metrics"), of: "the poolers" },
      ]
    : [
        { name: "postgresql-exporter", endpoint: postgresqlExporter, of: "PostgreSQL's primary" },
        { name: "postgresql-standby-exporter", endpoint: replicaExporter, of: "PostgreSQL's replica" },
        { name: "pgbouncer-exporter", endpoint: pgbouncerExporter, of: "the pooler" },
      ];

const kafka = (settings: TargetSettings): readonly Target[] =>
  usesStrimzi(settings)
    ? [
        { name: "kafka", endpoint: nodeMetrics, of: "Kafka's brokers and controllers" },
        { name: "kafka-exporter", endpoint: strimziExporter, of: "Kafka's topics and consumer groups" },
      ]
    : [{ name: "kafka-exporter", endpoint: kafkaExporter, of: "Kafka's topics and consumer groups" }];

/** Operators of others are in namespaces that this program does not close. */
const operators = (settings: TargetSettings): readonly Target[] => [
  ...(installsCertManager(settings)
    ? [{ name: "cert-manager", endpoint: certManagerController, of: "certificates" }]
    : []),
  ...(installsStrimzi(settings)
    ? [{ name: "strimzi", endpoint: { ...strimzi, ports: { http: 8080 } }, of: "Kafka's certificates" }]
    : []),
];

const typesenseHealth = ({ tls }: TargetSettings): Target => ({
  name: "typesense-exporter",
  endpoint: typesenseExporter,
  of: "Typesense's health",
  path: "/probe",
  params: { module: "typesense", target: `${urlAt(tls, typesense.host)}/health` },
});

/** Everything that Prometheus reads with these settings. */
export const targets = (settings: TargetSettings): readonly Target[] => [
  ...ofAllStores<Target>({
    postgresql: postgresql(settings),
    redis: [{ name: "redis-exporter", endpoint: redisExporter, of: "Redis' nodes" }],
    kafka: kafka(settings),
    typesense: [typesenseHealth(settings)],
  }),
  ...(usesSearch(settings) ? [{ name: "search-worker", endpoint: searchWorkers, of: "the search workers" }] : []),
  ...operators(settings),
];
