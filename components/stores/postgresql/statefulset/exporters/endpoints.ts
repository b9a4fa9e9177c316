import type { Endpoint } from "../../../../contract/endpoint.ts";

const namespace = "nx-persistent";

/** The exporter of the primary's metrics. */
export const postgresqlExporter = {
  namespace,
  pods: { "app.kubernetes.io/name": "nx-postgresql-exporter" },
  ports: { metrics: 9187 },
} as const satisfies Endpoint;

/** The exporter of what only the replica knows about itself. */
export const replicaExporter = {
  namespace,
  pods: { "app.kubernetes.io/name": "nx-postgresql-standby-exporter" },
  ports: { metrics: 9187 },
} as const satisfies Endpoint;

/** The exporter of the pooler's metrics. */
export const pgbouncerExporter = {
  namespace,
  pods: { "app.kubernetes.io/name": "nx-pgbouncer-exporter" },
  ports: { metrics: 9127 },
} as const satisfies Endpoint;

/** The Job that makes the exporters' role; only a client. */
export const metricsInit = {
  namespace,
  pods: { "app.kubernetes.io/name": "postgresql-metrics-init" },
  ports: {},
} as const satisfies Endpoint;
