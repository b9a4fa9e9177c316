import type { PostgresqlSettings } from "../../../settings/index.ts";
import { connectionTo, credentialFor, type Connection } from "../../../contract/connection.ts";
import type { Credential } from "../../../contract/credential.ts";
import { clusterCheck } from "./endpoints.ts";
import { namespace, port, services } from "./names.ts";
import { poolerCheck } from "./pooler.ts";

/** How applications reach the poolers and the servers. */
export function connectionsOf(settings: PostgresqlSettings, app: Credential, ca: Connection["ca"]): Connection[] {
  const login = { namespace, port, protocol: "postgresql", credential: credentialFor(app), ca } as const;
  const server = (name: string, title: string, serviceName: string): Connection =>
    connectionTo({
      ...login,
      name,
      title,
      service: serviceName,
      client: { pod: `service/${serviceName}`, container: "postgres" },
    });
  const pooled = (name: string, title: string, serviceName: string): Connection => {
    const place = { pod: `service/${serviceName}`, container: "pgbouncer" };
    return connectionTo({
      ...login,
      name,
      title,
      service: serviceName,
      client: { ...place, script: "pooler", everyPod: true },
      check: { ...place, command: poolerCheck },
    });
  };
  const primary = server("postgres", "PostgreSQL, primary", services.primary);
  return [
    pooled("pgbouncer", "PostgreSQL, pooled", services.pooled),
    pooled("pgbouncer-session", "PostgreSQL, pooled sessions", services.pooledSessions),
    {
      ...primary,
      check: { pod: `service/${services.primary}`, container: "postgres", command: clusterCheck(settings) },
    },
    server("postgres-replica", "PostgreSQL, replicas (read-only)", services.replica),
  ];
}
