import type { Endpoint } from "../../../contract/endpoint.ts";
import { reconcilers } from "../../../contract/reconcilers.ts";

const { name, namespace } = reconcilers.postgresql;

/** The Job that applies clients' roles, extensions and timeouts. */
export const postgresqlReconcile = {
  namespace,
  pods: { "app.kubernetes.io/name": name },
  ports: {},
} as const satisfies Endpoint;
