import type { Endpoint } from "../../contract/endpoint.ts";

/** The workers that keep Typesense's collections equal to their views. */
export const searchWorkers = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "nx-search-worker" },
  ports: { metrics: 9464 },
} as const satisfies Endpoint;

/** The init Job, in the namespace of the superuser's Secret. */
export const searchInit = {
  namespace: "nx-persistent",
  pods: { "app.kubernetes.io/name": "nx-postgresql-search-init" },
  ports: {},
} as const satisfies Endpoint;
