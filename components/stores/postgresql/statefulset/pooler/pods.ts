import {
  poolerConnections,
  type NodePool,
  type PgBouncerSettings,
  type RolePools,
} from "../../../../settings/index.ts";
import { keptStatements } from "../../../../settings/pgbouncer.ts";
import { mustIgnoreSearchPath } from "../../../../settings/pgbouncer-version.ts";
import { portName } from "../../../../contract/endpoint.ts";
import { fill } from "../../../../kubernetes/objects/config-files.ts";
import {
  configFiles,
  inMemory,
  secretFiles,
  withFastEviction,
  type PodArgs,
} from "../../../../kubernetes/objects/pod.ts";
import { database, roles, sessionAlias, sessionDatabase } from "../../names.ts";
import { primary } from "../endpoints.ts";
import { primaryHost } from "../pods.ts";
import { pgbouncer } from "./endpoint.ts";

/** UID and GID of `postgres` in the image. */
const uid = 70;
const config = "/etc/pgbouncer";
const run = "/run/pgbouncer";
const credentials = "/credentials";
/** Not among the others: probes log in to the primary with each of those. */
const metricsLogin = "/metrics-login";
const listenPort = pgbouncer.ports.pgbouncer;
const userlist = `${run}/userlist.txt`;
const pidFile = `${run}/pgbouncer.pid`;

/** A user's size replaces that of every database, also in session mode. So the application gets one only where the clients' is too small. */
function ownPool(settings: PgBouncerSettings, ofClients: RolePools): string {
  const { defaultPoolSize, sessionPoolSize, reservePoolSize, maxClientConnections } = settings;
  const isSmaller = ofClients.defaultPoolSize < defaultPoolSize || ofClients.sessionPoolSize < sessionPoolSize;
  const size = isSmaller ? ` pool_size=${Math.max(defaultPoolSize, sessionPoolSize)}` : "";
  const reserve = ofClients.reservePoolSize < reservePoolSize ? ` reserve_pool_size=${reservePoolSize}` : "";
  return `${size}${reserve} max_user_client_connections=${maxClientConnections}`;
}

/** Session mode for a client's own database. In transaction mode, it is like any other database. */
const sessionEntry = (name: string, size: number) =>
  `\n${sessionAlias(name)} = host=${primaryHost} port=${primary.ports.postgresql} dbname=${name} pool_mode=session pool_size=${size} min_pool_size=0 reserve_pool_size=0 max_db_connections=${size}`;

/**
 * Renders pgbouncer.ini.
 * @param metricsUser who may read the pooler's statistics
 * @param rolePools with clients, those of all roles but the application
 * @param laterLogins get the same limits as the application's role
 */
export function iniFile(
  template: string,
  image: string,
  settings: PgBouncerSettings,
  metricsUser?: string,
  rolePools?: RolePools,
  laterLogins: readonly string[] = [],
): string {
  const ofRole = rolePools ?? settings;
  const connections = poolerConnections(settings);
  const statistics =
    metricsUser === undefined ? "" : `\n; May read the statistics: SHOW.\nstats_users = ${metricsUser}\n`;
  const pool = rolePools ? ownPool(settings, rolePools) : "";
  const laterLimits = laterLogins.map((login) => `\n${login} = max_user_connections=${connections.application}${pool}`);
  const filled = fill(template, {
    database,
    sessionDatabase,
    primaryHost,
    primaryPort: primary.ports.postgresql,
    listenPort,
    pidFile,
    userlist,
    applicationUser: roles.app,
    applicationConnections: connections.application,
    applicationPool: pool + laterLimits.join(""),
    superuser: roles.superuser,
    superuserConnections: connections.superuser,
    maxClientConnections: settings.maxClientConnections,
    defaultPoolSize: ofRole.defaultPoolSize,
    minPoolSize: settings.minPoolSize,
    reservePoolSize: ofRole.reservePoolSize,
    maxDatabaseConnections: settings.maxDatabaseConnections,
    sessionPoolSize: ofRole.sessionPoolSize,
    allSessions: rolePools?.allSessions ?? settings.sessionPoolSize,
    clientSessions: (rolePools?.databases ?? []).map((name) => sessionEntry(name, settings.sessionPoolSize)).join(""),
    otherDatabasesPoolSize: settings.otherDatabasesPoolSize,
    resetAlways: settings.resetSession ? 1 : 0,
    ignoredParameters: mustIgnoreSearchPath(image) ? "extra_float_digits,search_path" : "extra_float_digits",
    serverLifetime: settings.serverLifetime,
    keptStatements: keptStatements(settings),
    idleTransactionTimeout: settings.idleTransactionTimeout,
    queryWaitTimeout: settings.queryWaitTimeout,
  });
  const perRole = rolePools ? `max_user_client_connections = ${Math.ceil(settings.maxClientConnections * 0.8)}\n` : "";
  return filled + perRole + statistics;
}

/** Command in the pooler's container that prints what is wrong with it. */
export const poolerCheck = ["sh", `${config}/check.sh`];

export interface PgBouncerPodArgs {
  readonly settings: PgBouncerSettings;
  readonly image: string;
  readonly pool: NodePool;
  /** Names of the Secrets of the roles that can log in. */
  readonly secrets: { readonly superuser: string; readonly app: string; readonly metrics?: string };
  readonly checksums: PodArgs["checksums"];
}

/** The pod of PgBouncer. */
export function pgbouncerPod({ settings, image, pool, secrets, checksums }: PgBouncerPodArgs): Omit<PodArgs, "tls"> {
  const common = {
    image,
    resources: settings.resources,
    env: {
      CREDENTIALS: credentials,
      USERLIST: userlist,
      LISTEN_PORT: String(listenPort),
      DATABASE: database,
      PRIMARY_HOST: primaryHost,
      PRIMARY_PORT: String(primary.ports.postgresql),
      ...(secrets.metrics !== undefined && { METRICS_LOGIN: metricsLogin }),
    },
    mounts: {
      config,
      run,
      superuser: `${credentials}/superuser`,
      app: `${credentials}/app`,
      ...(secrets.metrics !== undefined && { metrics: metricsLogin }),
    },
  };
  const tcpCheck = { tcpSocket: { port: portName(pgbouncer, "pgbouncer") } };
  return {
    labels: pgbouncer.pods,
    checksums,
    pool: withFastEviction(pool),
    spread: pgbouncer.pods,
    uid,
    gracePeriod: 90,
    // The pooler would be PID 1, and does not reap the processes that scripts leave behind: BusyBox's `timeout` leaves one.
    shareProcessNamespace: true,
    volumes: {
      config: configFiles(pgbouncer.name),
      run: inMemory("4Mi"),
      superuser: secretFiles(secrets.superuser),
      app: secretFiles(secrets.app),
      ...(secrets.metrics !== undefined && { metrics: secretFiles(secrets.metrics) }),
    },
    initContainers: [{ ...common, name: "write-userlist", command: ["sh", `${config}/write-userlist.sh`] }],
    container: {
      ...common,
      name: "pgbouncer",
      command: ["sh", `${config}/start.sh`, "pgbouncer", `${config}/pgbouncer.ini`],
      ports: pgbouncer.ports,
      // Checks the login at startup only: when the primary is down later, the pooler must keep its clients waiting.
      startupProbe: {
        exec: { command: ["sh", `${config}/logs-in.sh`] },
        periodSeconds: 2,
        timeoutSeconds: 15,
        failureThreshold: 900,
      },
      readinessProbe: { ...tcpCheck, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 3 },
      livenessProbe: { ...tcpCheck, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 },
      preStop: ["sh", `${config}/stop.sh`, pidFile],
    },
  };
}
