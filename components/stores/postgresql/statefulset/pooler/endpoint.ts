import { withService } from "../../../../contract/endpoint.ts";

/** The Service has PostgreSQL's port. */
export const pgbouncer = withService("nx-pgbouncer", 5432, {
  namespace: "nx-persistent",
  pods: { "app.kubernetes.io/name": "pgbouncer" },
  ports: { pgbouncer: 6432 },
});
