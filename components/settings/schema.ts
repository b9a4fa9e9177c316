import * as z from "zod";
import { rightsSpareTables } from "./table-topics.ts";
import { clients, clientsFitStores, rightsCannotBeBypassed } from "./clients.ts";
import { cluster } from "./cluster.ts";
import { debezium } from "./debezium.ts";
import { aliasFitsEncryption, withEncryptionOfAlias } from "./encryption.ts";
import { eventsFitBrokers } from "./event-sizes.ts";
import { images } from "./images.ts";
import { implementationsFit } from "./implementations.ts";
import { kafka } from "./kafka.ts";
import { kafkaFitsImplementation } from "./kafka-implementations.ts";
import { monitoring } from "./monitoring.ts";
import { nodePools } from "./node-pools.ts";
import { objectStore } from "./object-store.ts";
import { imagesFitOperators, operators } from "./operators.ts";
import { pods } from "./pods.ts";
import { poolersFitServer } from "./pooled-connections.ts";
import { pgbouncer } from "./pgbouncer.ts";
import { postgresql } from "./postgresql.ts";
import { redis } from "./redis.ts";
import { laterLoginsAreFree, rotation } from "./rotation.ts";
import { search, searchFitsCapture } from "./search.ts";
import { tls, tlsCannotBeBypassed } from "./tls.ts";
import { typesense } from "./typesense.ts";

/** All settings of the data layer. docs/configuration.md is generated from it. */
export const settingsSchema = z
  .strictObject({
    cluster: cluster.describe("The Kubernetes cluster").prefault({} as z.input<typeof cluster>),
    nodePools: nodePools.describe("Node selectors, tolerations and node sizes").prefault({}),
    pods: pods.describe("Settings for all pods, including those of operators").prefault({}),
    images: images.describe("Container images").prefault({}),
    objectStore: objectStore.describe("The S3 bucket for backups of all stores").prefault({}),
    operators: operators
      .describe("Kubernetes operators. The settings of an operator apply only if a store uses that operator")
      .prefault({}),
    postgresql: postgresql.describe("The PostgreSQL servers, their backups and recovery").prefault({}),
    pgbouncer: pgbouncer.describe("The connection pooler in front of PostgreSQL. See docs/pooling.md").prefault({}),
    redis: redis.describe("The Redis Cluster and its backups").prefault({}),
    kafka: kafka.describe("The Kafka brokers, topics and users").prefault({}),
    typesense: typesense.describe("The Typesense search servers and their backups").prefault({}),
    debezium: debezium.describe("Change data capture with Debezium").prefault({}),
    search: search.describe("Typesense collections that are kept in sync with the database").prefault({}),
    clients: clients.describe("Services with logins and rights of their own: see docs/logins.md").default({}),
    rotation: rotation.describe("Rotation of the applications' passwords without failed requests").prefault({}),
    tls: tls.describe("Encryption in transit: see docs/tls.md").prefault({}),
    monitoring: monitoring.describe("Metrics, alerts and dashboards").prefault({}),
  })
  .superRefine(implementationsFit)
  .superRefine(eventsFitBrokers)
  .superRefine(poolersFitServer)
  .superRefine(imagesFitOperators)
  .superRefine(kafkaFitsImplementation)
  .superRefine(searchFitsCapture)
  .superRefine(clientsFitStores)
  .superRefine(laterLoginsAreFree)
  .superRefine(rightsSpareTables)
  .superRefine(rightsCannotBeBypassed)
  .superRefine(tlsCannotBeBypassed)
  .superRefine(aliasFitsEncryption)
  .overwrite(withEncryptionOfAlias);

export type Settings = z.output<typeof settingsSchema> & {
  /** The settings that the stack states, also with their default values, as `section.key`. */
  readonly stated?: readonly string[];
};
export type SchemaInput = z.input<typeof settingsSchema>;
