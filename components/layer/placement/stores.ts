/** The replicated stores, and how many of their pods one node may have. CloudNativePG has `postgresql.spread` instead. */
import type { Settings } from "../../settings/index.ts";
import type { ContainerResources } from "../capacity/pod-amounts.ts";
import { kafka } from "../../stores/kafka/statefulset/endpoint.ts";
import { cluster, controllers, pools } from "../../stores/kafka/strimzi/endpoints.ts";
import { podCount, redis } from "../../stores/redis/endpoint.ts";
import { typesense } from "../../stores/typesense/endpoint.ts";
import { ofAllStores } from "../../settings/store-names.ts";
import { expendable } from "./nodes.ts";

/** Pods with one template. */
export interface Servers {
  readonly kind: "StatefulSet" | "KafkaNodePool";
  readonly name: string;
  /** The pods' names without their number. */
  readonly prefix: string;
  readonly pods: number;
  readonly perNode: number;
  readonly resources: ContainerResources;
}

/** Servers with one disruption budget. */
export interface ReplicatedStore {
  readonly title: string;
  readonly namespace: string;
  /** The object that declares the budget. */
  readonly budget: { readonly kind: "PodDisruptionBudget" | "Kafka"; readonly name: string };
  readonly servers: readonly Servers[];
}

type Size = Pick<Servers, "pods" | "perNode" | "resources">;

const inStatefulSet = (
  title: string,
  { name, namespace }: { readonly name: string; readonly namespace: string },
  size: Size,
): ReplicatedStore => ({
  title,
  namespace,
  budget: { kind: "PodDisruptionBudget", name },
  servers: [{ kind: "StatefulSet", name, prefix: name, ...size }],
});

function kafkaStore({ implementation, brokers, resources, strimzi }: Settings["kafka"]): ReplicatedStore {
  // Any two brokers may hold two of a partition's three replicas.
  const size = { pods: brokers, perNode: 1, resources };
  if (implementation === "statefulset") return inStatefulSet("Kafka", kafka, size);
  const pool = (name: string) => ({ kind: "KafkaNodePool", name, prefix: `${cluster}-${name}` }) as const;
  return {
    title: "Kafka",
    namespace: kafka.namespace,
    budget: { kind: "Kafka", name: cluster },
    servers: [
      { ...pool(pools.brokers), ...size },
      { ...pool(pools.controllers), pods: controllers, perNode: 1, resources: strimzi.controllers.resources },
    ],
  };
}

/** Stores without replicas are left out: their pods should run anywhere rather than wait for a node. */
export function replicatedStores(settings: Settings): readonly ReplicatedStore[] {
  const size = (pods: number, { resources }: Pick<Size, "resources">) => ({
    pods,
    perNode: expendable(pods),
    resources,
  });
  const { replicas } = settings.typesense;
  return ofAllStores({
    postgresql: [],
    kafka: [kafkaStore(settings.kafka)],
    typesense: replicas > 1 ? [inStatefulSet("Typesense", typesense, size(replicas, settings.typesense))] : [],
    redis:
      settings.redis.replicasPerMaster > 0
        ? [inStatefulSet("Redis", redis, size(podCount(settings.redis), settings.redis))]
        : [],
  });
}
