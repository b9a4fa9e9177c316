import { withService, type Endpoint } from "../../contract/endpoint.ts";

const port = 8083;

export const debezium = withService("nx-debezium", port, {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "debezium" },
  ports: { http: port },
});

/** The Job that registers the connector. */
export const registration = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "nx-debezium-init" },
  ports: {},
} as const satisfies Endpoint;
