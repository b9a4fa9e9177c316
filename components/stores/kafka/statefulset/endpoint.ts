import { withService, type Endpoint } from "../../../contract/endpoint.ts";

const port = 9092;

/** `client` requires SASL; only network policies protect `internal` and `controller`. */
export const kafka = withService("nx-kafka", port, {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "kafka" },
  ports: { internal: 29092, client: port, controller: 9093 },
  tlsPorts: { internal: 29094, client: 9094, controller: 9095 },
  headless: "nx-kafka-headless",
});

/** The exporter of topics and consumer groups. */
export const kafkaExporter = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "nx-kafka-exporter" },
  ports: { metrics: 9308 },
} as const satisfies Endpoint;

/** The init Jobs. */
export const kafkaInit = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "kafka-init" },
  ports: {},
} as const satisfies Endpoint;
