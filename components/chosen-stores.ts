/** The stores that have two implementations, each by that of the settings. A marker refuses a change before anything is created. */
import * as pulumi from "@pulumi/pulumi";
import type { Namespace } from "./contract/names.ts";
import type { KafkaStore, PostgresqlStore } from "./contract/stores.ts";
import { connector } from "./stores/debezium/pods.ts";
import { Kafka } from "./stores/kafka/statefulset/kafka.ts";
import { StrimziKafka } from "./stores/kafka/strimzi/kafka.ts";
import { ImplementationMarker } from "./kubernetes/objects/implementation-marker.ts";
import type { Network } from "./layer/network/network.ts";
import { usesCloudNativePg, usesStrimzi } from "./layer/operators/installed.ts";
import type { Operators } from "./layer/operators/operators.ts";
import { PostgresqlOnCloudNativePg } from "./stores/postgresql/cloudnative-pg/postgresql.ts";
import { Postgresql } from "./stores/postgresql/statefulset/postgresql.ts";
import type { DataLayerArgs } from "./prepare.ts";
import type { StoreContext } from "./stores/common/context.ts";

export interface ChosenStoreArgs extends StoreContext {
  readonly network: Network;
  readonly operators: Operators;
}

type Options = pulumi.ComponentResourceOptions;

function afterMarker({ settings }: StoreContext, section: "postgresql" | "kafka", namespace: Namespace, opts: Options) {
  const { implementation } = settings[section];
  const marker = new ImplementationMarker(`nx-${section}-implementation`, { section, namespace, implementation }, opts);
  return pulumi.mergeOptions(opts, { dependsOn: [marker] });
}

/** PostgreSQL with its pooler. */
export function postgresqlStore(args: ChosenStoreArgs, found: DataLayerArgs, opts: Options): PostgresqlStore {
  const marked = afterMarker(args, "postgresql", "nx-persistent", opts);
  if (!usesCloudNativePg(args.settings)) {
    return new Postgresql("nx-postgresql", { ...args, livePrimary: found.postgresqlPrimary }, marked);
  }
  const operated = { ...args, operatorReady: args.operators.ready.cloudNativePg, allowStore: args.network.allowStore };
  return new PostgresqlOnCloudNativePg("nx-postgresql", { ...operated, live: found.postgresqlClusters }, marked);
}

/** Kafka with its users. */
export function kafkaStore(args: ChosenStoreArgs, opts: Options): KafkaStore {
  const marked = afterMarker(args, "kafka", "nx-broker", opts);
  if (!usesStrimzi(args.settings)) return new Kafka("nx-kafka", args, marked);
  const operatorReady = args.operators.ready.strimzi;
  return new StrimziKafka("nx-kafka", { ...args, operatorReady, captureWorker: connector }, marked);
}
