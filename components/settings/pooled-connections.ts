import type * as z from "zod";
import { clientsOf, type ClientsSettings } from "./clients.ts";
import { poolerConnections, type PgBouncerSettings } from "./pgbouncer.ts";
import type { PostgresqlSettings } from "./postgresql.ts";
import { searchConnections, usesSearch, type SearchSettings } from "./search.ts";

/**
 * Connections to the primary that do not come from the pooler: 3 of `superuser_reserved_connections`, 1 of the replica
 * for synchronized slots, 3 of change data capture, 3 of operators and the status check. Replication itself does not
 * count: it has `max_wal_senders`.
 */
const usualConnections = 10;

interface Sections {
  readonly postgresql: PostgresqlSettings;
  readonly pgbouncer: PgBouncerSettings;
  readonly search: SearchSettings;
  readonly clients: ClientsSettings;
}

/** Otherwise PostgreSQL would refuse connections under load ("too many clients"), also those of operators. */
export function poolersFitServer({ postgresql, pgbouncer, search, clients }: Sections, context: z.RefinementCtx): void {
  const otherConnections = usualConnections + (usesSearch({ search }) ? searchConnections.all : 0);
  const roles = 1 + clientsOf(clients, "postgresql").length;
  const { application, superuser } = poolerConnections(pgbouncer, roles);
  const pools =
    roles === 1
      ? "pgbouncer.defaultPoolSize + reservePoolSize"
      : `${roles} pools for the applications and \`clients\`, up to pgbouncer.maxDatabaseConnections,`;
  const needed = pgbouncer.replicas * (application + superuser) + otherConnections;
  if (needed <= postgresql.maxConnections) return;
  const pods = pgbouncer.replicas === 1 ? "the pooler's pod" : `each of ${pgbouncer.replicas} pooler pods`;
  context.addIssue({
    code: "custom",
    path: ["postgresql", "maxConnections"],
    message: `is below ${needed}: ${pods} can open ${application + superuser} (${pools} + sessionPoolSize + otherDatabasesPoolSize + ${superuser}), and other clients need ${otherConnections}`,
    params: { suggestion: String(needed) },
  });
}
