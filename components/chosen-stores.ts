/** The stores that have two implementations, each by that of the settings. A marker refuses a change before anything is created. */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "./cluster/api.ts";
import { backupStore, type ServerName, type Settings } from "./settings/index.ts";
import { clientsOf } from "./settings/clients.ts";
import { rolePools } from "./settings/pooled-connections.ts";
import { usesSearch } from "./settings/search.ts";
import { captureUser, searchUser } from "./contract/names.ts";
import type { KafkaStore, PostgresqlStore } from "./contract/stores.ts";
import { debezium } from "./debezium/endpoint.ts";
import { connector } from "./debezium/pods.ts";
import { Kafka } from "./kafka/statefulset/kafka.ts";
import { StrimziKafka } from "./kafka/strimzi/kafka.ts";
import { applicationUser } from "./kafka/user.ts";
import type { ExporterSettings } from "./kubernetes/exporter.ts";
import { ImplementationMarker } from "./kubernetes/implementation-marker.ts";
import type { VolumeClaims } from "./kubernetes/volume-claims.ts";
import type { Network } from "./network/network.ts";
import type { Operators } from "./operators/operators.ts";
import { PostgresqlOnCloudNativePg } from "./postgresql/cloudnative-pg/postgresql.ts";
import type { LiveClusters } from "./postgresql/cloudnative-pg/state.ts";
import { Postgresql } from "./postgresql/statefulset/postgresql.ts";
import { searchWorkers } from "./search/endpoint.ts";
import type { ObservedObjects } from "./update/repairs.ts";

export interface ChosenStoreArgs {
  readonly settings: Settings;
  readonly api: ClusterApi;
  /** An image's reference in the registry or mirror. */
  readonly image: (reference: string) => string;
  readonly observed: ObservedObjects;
  readonly network: Network;
  readonly operators: Operators;
  readonly volumeClaims: VolumeClaims;
  /** @default no metrics */
  readonly exporters: ExporterSettings | undefined;
}

/** What runs PostgreSQL before the update. */
export interface LivePostgresql {
  readonly clusters: LiveClusters;
  readonly primary: ServerName | undefined;
}

/** PostgreSQL with its pooler. */
export function postgresqlStore(
  { settings, api, image, volumeClaims, exporters, operators, network }: ChosenStoreArgs,
  live: LivePostgresql,
  opts: pulumi.ComponentResourceOptions,
): PostgresqlStore {
  const { images, nodePools: pools } = settings;
  const { protect, storageClass } = settings.cluster;
  const { implementation } = settings.postgresql;
  const marker = new ImplementationMarker(
    "nx-postgresql-implementation",
    { section: "postgresql", namespace: "nx-persistent", implementation },
    opts,
  );
  const afterMarker = pulumi.mergeOptions(opts, { dependsOn: [marker] });
  if (implementation === "cloudnative-pg") {
    const store = backupStore(settings);
    return new PostgresqlOnCloudNativePg(
      "nx-postgresql",
      {
        settings: settings.postgresql,
        image: image(images.cloudNativePgPostgresql),
        pooler: {
          settings: settings.pgbouncer,
          rolePools: rolePools(settings),
          image: image(images.cloudNativePgPooler),
        },
        clientImage: image(images.postgresql),
        pythonImage: image(images.barmanCloudSidecar),
        pools,
        storageClass,
        protect,
        api,
        operatorReady: operators.ready.cloudNativePg,
        live: live.clusters,
        ...(store && { backups: { store, image: image(images.barmanCloudSidecar), allowStore: network.allowStore } }),
      },
      afterMarker,
    );
  }
  return new Postgresql(
    "nx-postgresql",
    {
      settings: settings.postgresql,
      image: image(images.postgresql),
      pooler: { settings: settings.pgbouncer, rolePools: rolePools(settings), image: image(images.pgbouncer) },
      pool: pools.stateful,
      volumeClaims,
      api,
      livePrimary: live.primary,
      ...(exporters && {
        exporters: {
          settings: exporters,
          images: { postgresql: image(images.postgresqlExporter), pgbouncer: image(images.pgbouncerExporter) },
        },
      }),
    },
    afterMarker,
  );
}

/** Kafka with its users. */
export function kafkaStore(
  { settings, api, image, volumeClaims, exporters, operators, observed }: ChosenStoreArgs,
  opts: pulumi.ComponentResourceOptions,
): KafkaStore {
  const { images, nodePools: pools, cluster, debezium: captureSettings } = settings;
  const { implementation } = settings.kafka;
  const marker = new ImplementationMarker(
    "nx-kafka-implementation",
    { section: "kafka", namespace: "nx-broker", implementation },
    opts,
  );
  const afterMarker = pulumi.mergeOptions(opts, { dependsOn: [marker] });
  const application = applicationUser();
  const capture = {
    username: captureUser,
    namespace: debezium.namespace,
    passwordVersion: captureSettings.passwordVersion[captureUser],
  };
  const readers = usesSearch(settings)
    ? [
        {
          username: searchUser,
          namespace: searchWorkers.namespace,
          passwordVersion: settings.search.passwordVersion[searchUser],
        },
      ]
    : [];
  const clients = clientsOf(settings.clients, "kafka");
  if (implementation === "strimzi") {
    return new StrimziKafka(
      "nx-kafka",
      {
        settings: settings.kafka,
        api,
        operator: settings.operators.strimzi.version,
        operatorReady: operators.ready.strimzi,
        registry: images.registry,
        pool: pools.stateful,
        storageClass: cluster.storageClass,
        protect: cluster.protect,
        application,
        capture: { ...capture, topicPrefix: captureSettings.topicPrefix, worker: connector },
        readers,
        clients,
        ...(exporters && { exporter: exporters.resources }),
      },
      afterMarker,
    );
  }
  return new Kafka(
    "nx-kafka",
    {
      settings: settings.kafka,
      image: image(images.kafka),
      pools,
      volumeClaims,
      application,
      observed,
      users: [capture, ...readers],
      clients,
      ...(exporters && { exporter: { settings: exporters, image: image(images.kafkaExporter) } }),
    },
    afterMarker,
  );
}
