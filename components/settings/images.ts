import * as z from "zod";
import { image } from "./fields.ts";

export const images = z.strictObject({
  registry: z
    .string()
    .regex(/^[a-z0-9][a-z0-9.:/_-]*[a-z0-9]$/, "is not a registry address, such as registry.example.com/mirror")
    .optional()
    .describe("Registry or mirror whose address is put before the name of every image"),
  postgresql: image()
    .describe("PostgreSQL 17, for the primary, the replica and the Jobs that run psql")
    .default("postgres:17-alpine"),
  pgbouncer: image()
    .describe("PgBouncer. The specification pins 1.24.1, which has known vulnerabilities: see docs/versions.md")
    .default("ghcr.io/icoretech/pgbouncer-docker:1.24.1"),
  cloudNativePgPostgresql: image()
    .describe(
      "PostgreSQL 17 for CloudNativePG. If you do not set this image, a running layer keeps the default that it was installed with. A change triggers a rolling update and a switchover, so do not change other PostgreSQL settings in the same update",
    )
    .default("ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie"),
  cloudNativePgPooler: image()
    .describe("PgBouncer for CloudNativePG. The default has known vulnerabilities; `production` sets 1.26.1")
    .default("ghcr.io/cloudnative-pg/pgbouncer:1.25.2"),
  redis: image().describe("Redis 7").default("redis:7-alpine"),
  kafka: image()
    .describe(
      "Kafka 4.1 or later. With Strimzi, this image is used only by the Job that tests the values of `kafka.config`",
    )
    .default("apache/kafka:4.1.1"),
  typesense: image()
    .describe("Typesense. With `tls.mode: required`, the image must contain `openssl` for backups to work")
    .default("typesense/typesense:27.1"),
  debezium: image()
    .describe(
      "Debezium Connect. The specification pins 3.0.0, which can skip changes around a blocking snapshot and does not run on PostgreSQL 18. Version 3.7 is refused",
    )
    .default("quay.io/debezium/connect:3.8.0.Final"),
  node: image()
    .describe(
      "Node.js 26, which runs the search workers, the Jobs of Kafka on StatefulSets, and the pod that maintains Typesense's keys",
    )
    .default("node:26-alpine"),
  postgresqlExporter: image()
    .describe("PostgreSQL exporter. From 0.20 on, its tag must begin with the version. Not used with CloudNativePG")
    .default("quay.io/prometheuscommunity/postgres-exporter:v0.17.1"),
  pgbouncerExporter: image()
    .describe("PgBouncer exporter. Not used with CloudNativePG")
    .default("quay.io/prometheuscommunity/pgbouncer-exporter:v0.10.2"),
  redisExporter: image().describe("Redis exporter").default("oliver006/redis_exporter:v1.69.0"),
  kafkaExporter: image()
    .describe("Kafka exporter. Not used with Strimzi, which bundles it")
    .default("danielqsj/kafka-exporter:v1.9.0"),
  typesenseExporter: image()
    .describe("Blackbox exporter, which probes Typesense's health endpoint")
    .default("prom/blackbox-exporter:v0.26.0"),
  rclone: image().describe("rclone, which copies backups to the object store").default("rclone/rclone:1.75.2"),
  cloudNativePg: image()
    .describe("CloudNativePG operator and instance manager")
    .default("ghcr.io/cloudnative-pg/cloudnative-pg:1.31.0"),
  barmanCloud: image()
    .describe("Barman Cloud plugin of CloudNativePG")
    .default("ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.15.1"),
  barmanCloudSidecar: image()
    .describe("Barman Cloud sidecar of the PostgreSQL pods. `nx-postgresql-watchdog` also uses this image")
    .default("ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.1"),
});

/** An image's reference in the registry or mirror. */
export const withRegistry = ({ registry }: z.output<typeof images>, reference: string): string =>
  registry ? `${registry}/${reference}` : reference;
