import type * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import type { ServerName } from "../../../settings/index.ts";
import { poolerSettings, rolePools } from "../../../settings/pooled-connections.ts";
import { firstVersion, laterNames, usesGenerations } from "../../../settings/rotation.ts";
import type { Address } from "../../../contract/address.ts";
import { connectionTo, credentialFor, type Connection } from "../../../contract/connection.ts";
import type { PostgresqlStore, SharedVariables } from "../../../contract/stores.ts";
import { readFiles } from "../../../kubernetes/objects/config-files.ts";
import type { ExporterSettings } from "../../../kubernetes/objects/exporter.ts";
import { configMap } from "../../../kubernetes/objects/objects.ts";
import type { PodArgs } from "../../../kubernetes/objects/pod.ts";
import { service } from "../../../kubernetes/objects/service.ts";
import { statefulSet, type StatefulSetArgs } from "../../../kubernetes/objects/stateful-set.ts";
import { observedPrimary } from "../../../kubernetes/update/observed.ts";
import { RoleSecret } from "../../common/passwords/role-secret.ts";
import { database, roles } from "../names.ts";
import { formatsChecksum, timezone } from "../parameters.ts";
import type { StoreContext } from "../../common/context.ts";
import { unloggedSession } from "../../common/sql-job.ts";
import { problemFiles } from "../problems/files.ts";
import { postgresqlTransport, type PostgresqlTransport } from "../transport.ts";
import { headlessName, postgresql, primary, replica, server } from "./endpoints.ts";
import { PostgresqlExporters } from "./exporters/exporters.ts";
import {
  initializedName,
  loginChecksum,
  otherServer,
  port,
  primaryHost,
  primaryName,
  primaryPod,
  replicaHost,
  replicaName,
  replicaPod,
  scriptsName,
  serverCheck,
} from "./pods.ts";
import type { CredentialSecrets, ServerPodArgs } from "./pods.ts";
import { pgbouncer } from "./pooler/endpoint.ts";
import { PgBouncer } from "./pooler/pgbouncer.ts";
import { checksumFor } from "./restarts.ts";
import { refuseEarlySwitch } from "./role-switch.ts";
import { standbyFirst } from "./standby-first.ts";

/** Scripts of both roles. */
const scripts = [
  "common.sh",
  "standby.sh",
  "prepare-replica.sh",
  "promote.sh",
  "init-primary.sh",
  "init-replica.sh",
  "start-primary.sh",
  "start-replica.sh",
  "adopt-passwords.sh",
  "alive.sh",
  "alive-replica.sh",
  "check.sh",
  "stop.sh",
  "bootstrap.sql",
  "lost-commits.sql",
  "pg_hba.conf",
];

/** Folder of what all implementations share. */
const shared = path.join(import.meta.dirname, "..");

export interface PostgresqlArgs extends StoreContext {
  /** The server that serves as the primary before the update; undefined if none does. */
  readonly livePrimary: ServerName | undefined;
}

/**
 * With generations, a new password of the application's role restarts no primary: adopt-passwords.sh applies it, and the update waits
 * for a new pooler, which starts only once the primary accepts that password.
 */
function keptChecksum({ settings, observed }: StoreContext): Record<string, string> {
  const key = loginChecksum(roles.app);
  const running = observedPrimary(observed, settings)?.spec?.template?.metadata?.annotations?.[`checksum/${key}`];
  return usesGenerations(settings) && running !== undefined ? { [key]: running } : {};
}

/**
 * A primary and a replica that streams from it through a physical slot; each is a StatefulSet with one pod. A setting
 * selects the primary. Services and network policies select pods by role, so the primary's Service never leads to the
 * standby.
 */
export class Postgresql extends pulumi.ComponentResource implements PostgresqlStore {
  readonly database = database;
  readonly superuser: RoleSecret;
  readonly app: RoleSecret;
  readonly primary = { host: primaryHost, port };
  readonly replica = { host: replicaHost, port };
  readonly pooled = { host: pgbouncer.host, port: pgbouncer.port };
  /** The primary's StatefulSet. When it is created, it does not wait for the replica. */
  readonly primaryReady: pulumi.Resource;
  /** Name of the primary's StatefulSet. */
  readonly captureRevision: string;
  /** The replica that is promoted continues the log. */
  readonly logName = "nx-postgresql";
  readonly objectStoreChecked = [];
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;
  readonly transport: PostgresqlTransport;

  constructor(name: string, args: PostgresqlArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Postgresql", name, {}, opts);
    const { exporters } = args;
    const settings = args.settings.postgresql;
    const own = { parent: this };
    const { namespace } = primary;
    this.transport = postgresqlTransport(args.tls);
    this.captureRevision = settings.primaryServer;

    const version = settings.passwordVersion;
    const secretOf = (use: keyof typeof roles, address: Address, passwordVersion: number) =>
      new RoleSecret(
        `${name}-${use}-secret`,
        { namespace, database, ...address, role: roles[use], passwordVersion },
        own,
      );
    this.superuser = secretOf("superuser", this.primary, version.postgres);
    this.app = secretOf("app", this.pooled, firstVersion(args.settings, version.nx_seller_operator));
    const replication = secretOf("replication", this.primary, version.repl_user);
    const secrets = {
      superuser: this.superuser.secretName,
      app: this.app.secretName,
      replication: replication.secretName,
    };

    const files = {
      ...readFiles(import.meta.dirname, scripts),
      // Also at `offered`, where a pod of `required` may still restart.
      ...(args.tls && readFiles(import.meta.dirname, ["pg_hba-tls.conf"])),
      ...readFiles(shared, ["ownership.sql"]),
      ...problemFiles(),
      ...unloggedSession(),
    };
    const config = configMap(scriptsName, postgresql, files, own);
    service(primaryName, { endpoint: primary }, own);
    service(replicaName, { endpoint: replica }, own);

    const { primaryServer, otherServerLost } = settings;
    const inputs = (role: "primary" | "replica", logins: readonly RoleSecret[]) => ({
      checksums: {
        files: checksumFor(role, files),
        ...Object.fromEntries(logins.map((login) => [loginChecksum(login.username), login.checksum])),
      },
      dependsOn: [config, ...logins],
    });
    // A new primary, one that is broken and a change of roles need both servers at once: a standby may wait for its primary.
    const isStandbyFirst = !otherServerLost && args.livePrimary === primaryServer;
    const guards = [
      ...(otherServerLost ? [] : [refuseEarlySwitch(args.api)]),
      ...(isStandbyFirst ? [standbyFirst(args.api, primaryServer)] : []),
    ];
    const standby = this.#server(otherServer(primaryServer), args, secrets, replicaPod, {
      ...inputs("replica", [replication]),
      running: otherServerLost ? 0 : 1,
      guards,
    });
    const primaryInputs = inputs("primary", [this.superuser, this.app, replication]);
    this.primaryReady = this.#server(primaryServer, args, secrets, primaryPod, {
      checksums: { ...primaryInputs.checksums, ...keptChecksum(args) },
      running: 1,
      guards,
      // Also stops a lost server before the promotion. Otherwise the servers' init containers wait for each other.
      dependsOn: [...primaryInputs.dependsOn, ...(otherServerLost || isStandbyFirst ? [standby] : [])],
    });
    configMap(initializedName, postgresql, { initialized: "true" }, { ...own, dependsOn: [this.primaryReady] });

    const metrics = exporters && this.#metricsLogin(name, exporters);
    const pooler = new PgBouncer(
      pgbouncer.name,
      {
        settings: poolerSettings(args.settings),
        laterLogins: laterNames(args.settings, roles.app),
        rolePools: rolePools(args.settings),
        image: args.image("pgbouncer"),
        pool: args.pools.stateful,
        roles: { superuser: this.superuser, app: this.app },
        transport: this.transport,
        ...(metrics && { metrics }),
        formats: formatsChecksum(settings),
        primary: this.primaryReady,
        observed: args.observed,
      },
      own,
    );
    if (exporters && metrics) {
      new PostgresqlExporters(
        `${name}-exporters`,
        { ...args, exporters, postgresql: this, pooler, login: metrics },
        own,
      );
    }
    const connection = (connectionName: string, title: string, service: string): Connection => {
      const place = { pod: `service/${service}`, container: "postgresql" };
      return connectionTo({
        name: connectionName,
        title,
        protocol: "postgresql",
        namespace,
        service,
        port,
        credential: credentialFor(this.app),
        ca: this.transport.ca,
        client: place,
        check: { ...place, command: serverCheck(settings) },
      });
    };
    this.connections = [
      pooler.connection,
      connection("postgres", "PostgreSQL, primary", primaryName),
      connection("postgres-replica", "PostgreSQL, replica (read-only)", replicaName),
    ];
    const { plain, secret } = pooler.sharedVariables;
    // Not APP_ENV_TZ: the runtimes themselves read TZ, and convert times without a time zone with it.
    this.sharedVariables = { plain: { ...plain, TZ: timezone }, secret };
    this.registerOutputs();
  }

  /** The exporters' login, which the pooler must know too. */
  #metricsLogin(name: string, { passwordVersion }: ExporterSettings): RoleSecret {
    const { namespace } = primary;
    return new RoleSecret(
      `${name}-metrics-secret`,
      { namespace, database: "postgres", ...this.primary, role: roles.metrics, passwordVersion },
      { parent: this },
    );
  }

  #server(
    name: ServerName,
    { settings: { postgresql: settings }, image, pools, volumeClaims }: PostgresqlArgs,
    secrets: CredentialSecrets,
    pod: (args: ServerPodArgs) => PodArgs,
    run: Pick<ServerPodArgs, "checksums"> & Pick<StatefulSetArgs, "dependsOn" | "guards" | "running">,
  ): k8s.apps.v1.StatefulSet {
    const own = { parent: this };
    const endpoint = server(name);
    service(headlessName(name), { endpoint, headless: true }, own);
    return statefulSet(
      name,
      {
        endpoint,
        serviceName: headlessName(name),
        replicas: 1,
        running: run.running,
        pod: pod({
          name,
          settings,
          image: image("postgresql"),
          pool: pools.stateful,
          secrets,
          checksums: run.checksums,
          transport: this.transport,
        }),
        volumeClaims,
        volumeSize: settings.storage,
        ...(run.guards && { guards: run.guards }),
        dependsOn: run.dependsOn,
      },
      own,
    );
  }
}
