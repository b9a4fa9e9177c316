import type * as z from "zod";
import { clientsOf, databasesOf, schemaClientsOf, type ClientsSettings } from "./clients.ts";
import { poolerConnections, type PgBouncerSettings } from "./pgbouncer.ts";
import type { PostgresqlSettings } from "./postgresql.ts";
import { usesGenerations, type RotationSections } from "./rotation.ts";
import { searchConnections, usesSearch, type SearchSettings } from "./search.ts";

/**
 * Connections to the primary that do not come from the pooler: 3 of `superuser_reserved_connections`, 1 of the replica
 * for synchronized slots, 3 of change data capture, 3 of operators and the status check. Replication itself does not
 * count: it has `max_wal_senders`.
 */
const usualConnections = 10;

/** One for each pod of CloudNativePG's watchdog. */
const watchdogConnections = 2;

interface Sections extends RotationSections {
  readonly postgresql: PostgresqlSettings;
  readonly pgbouncer: PgBouncerSettings;
  readonly search: SearchSettings;
  readonly clients: ClientsSettings;
}

/**
 * The poolers' settings in force. Each login of an application has a pool of its own, so with generations the limit of the database is
 * lowered to what one login for each application can open. The logins then share those connections.
 */
export function poolerSettings(sections: Sections): PgBouncerSettings {
  const { pgbouncer, clients } = sections;
  if (!usesGenerations(sections)) return pgbouncer;
  const pools = (1 + schemaClientsOf(clients).length) * (pgbouncer.defaultPoolSize + pgbouncer.reservePoolSize);
  return { ...pgbouncer, maxDatabaseConnections: Math.min(pools, pgbouncer.maxDatabaseConnections) };
}

/** What a pooler's pod can open to a client's own database. CloudNativePG's poolers have the same pool sizes for all databases. */
function connectionsPerDatabase(sections: Sections): number {
  const { defaultPoolSize, reservePoolSize, maxDatabaseConnections, otherDatabasesPoolSize, sessionPoolSize } =
    poolerSettings(sections);
  if (sections.postgresql.implementation !== "cloudnative-pg") return sessionPoolSize + otherDatabasesPoolSize;
  // Clients of the application's database raise the limit of every database, which leaves room for the pools of a second login.
  const logins = usesGenerations(sections) && schemaClientsOf(sections.clients).length > 0 ? 2 : 1;
  return logins * sessionPoolSize + Math.min(logins * (defaultPoolSize + reservePoolSize), maxDatabaseConnections);
}

/** How many connections the primary must allow, and why. */
export function connectionBudget(sections: Sections) {
  const { postgresql, pgbouncer, search, clients } = sections;
  const watchdog = postgresql.implementation === "cloudnative-pg" ? watchdogConnections : 0;
  const otherConnections = usualConnections + watchdog + (usesSearch({ search }) ? searchConnections.all : 0);
  const roles = 1 + schemaClientsOf(clients).length;
  const { application, superuser } = poolerConnections(pgbouncer, roles);
  const pools =
    roles === 1
      ? "pgbouncer.defaultPoolSize + reservePoolSize"
      : `${roles} pools for the applications and \`clients\`, up to pgbouncer.maxDatabaseConnections,`;
  const owned = databasesOf(clients).length * connectionsPerDatabase(sections);
  const ofOwned = owned > 0 ? ` + ${owned} for the databases of \`clients\`` : "";
  const perPod = application + superuser + owned;
  const needed = pgbouncer.replicas * perPod + otherConnections;
  const pods = pgbouncer.replicas === 1 ? "the pooler's pod" : `each of ${pgbouncer.replicas} pooler pods`;
  const reason = `${pods} can open ${perPod} (${pools} + sessionPoolSize + otherDatabasesPoolSize + ${superuser}${ofOwned}), and other clients need ${otherConnections}`;
  return { needed, watchdog, reason };
}

/** Otherwise PostgreSQL would refuse connections under load ("too many clients"), also those of operators. */
export function poolersFitServer(sections: Sections, context: z.RefinementCtx): void {
  const { needed, watchdog, reason } = connectionBudget(sections);
  // Released stacks run without room for the watchdog, so preflight only warns of that.
  if (needed - watchdog <= sections.postgresql.maxConnections) return;
  context.addIssue({
    code: "custom",
    path: ["postgresql", "maxConnections"],
    message: `is below ${needed}: ${reason}`,
    params: { suggestion: String(needed) },
  });
}

/** Server connections of one pooler pod to the application's database. */
export interface RolePools extends Pick<PgBouncerSettings, "defaultPoolSize" | "reservePoolSize" | "sessionPoolSize"> {
  /** In session mode, for all roles together. */
  readonly allSessions: number;
  /** The databases that clients own, which have pools of their own. */
  readonly databases: readonly string[];
}

/**
 * The pools of each role, such that clients leave the application a fifth of its own; undefined without clients. CloudNativePG's poolers
 * have one size for all roles, the application too, so there that holds for any one client and not for their sum.
 */
export function rolePools(sections: Sections): RolePools | undefined {
  const { postgresql, pgbouncer } = sections;
  const { defaultPoolSize, reservePoolSize, sessionPoolSize, maxDatabaseConnections, replicas } = pgbouncer;
  if (clientsOf(sections.clients, "postgresql").length === 0) return undefined;
  const clients = schemaClientsOf(sections.clients).length;
  const sharing = postgresql.implementation === "cloudnative-pg" ? 1 : clients;
  const share = (size: number, all: number) =>
    clients === 0
      ? size
      : Math.max(1, Math.min(size, Math.floor((all - Math.ceil(Math.min(size, all) / 5)) / sharing)));
  const spare = Math.max(0, Math.floor((postgresql.maxConnections - connectionBudget(sections).needed) / replicas));
  const allSessions = sessionPoolSize + Math.min(clients * sessionPoolSize, spare);
  const pooled = share(defaultPoolSize + reservePoolSize, maxDatabaseConnections);
  return {
    defaultPoolSize: Math.min(defaultPoolSize, pooled),
    reservePoolSize: Math.max(0, pooled - defaultPoolSize),
    sessionPoolSize: share(sessionPoolSize, allSessions),
    allSessions,
    databases: databasesOf(sections.clients).map(({ name }) => name),
  };
}
