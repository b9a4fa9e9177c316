import { allPods, backend, only } from "../../contract/endpoint.ts";
import { kafka } from "../../stores/kafka/statefulset/endpoint.ts";
import { redis } from "../../stores/redis/endpoint.ts";
import type { Flow } from "./flow.ts";

const broker = {
  ...allPods("nx-broker", { ...redis.ports, ...kafka.ports }),
  tlsPorts: { ...redis.tlsPorts, ...kafka.tlsPorts },
};

/** Connections of Kafka as a StatefulSet, and of Redis next to it: the specification's rules name their namespace. */
export const statefulSetKafkaFlows: readonly Flow[] = [
  {
    from: backend,
    to: only(broker, "redis", "cluster-bus", "internal", "client"),
    egress: "allow-egress-to-broker",
    ingress: "allow-from-backend",
    reason:
      "Backend services use Redis and Kafka. They cannot reach the KRaft controllers, which have no authentication.",
  },
  {
    from: broker,
    to: broker,
    amongPeers: true,
    egress: "allow-broker-internal",
    ingress: "allow-from-backend",
    reason: "Redis nodes, Kafka brokers and their init Jobs communicate with each other.",
  },
];
