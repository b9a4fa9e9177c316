import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { NodePool, PgBouncerSettings, RolePools } from "../../../../settings/index.ts";
import { connectionTo, credentialFor, type Connection } from "../../../../contract/connection.ts";
import type { SharedVariables } from "../../../../contract/stores.ts";
import { checksum, readFiles } from "../../../../kubernetes/objects/config-files.ts";
import { configMap, disruptionBudget, metadataOf } from "../../../../kubernetes/objects/objects.ts";
import { restrictedPod } from "../../../../kubernetes/objects/pod.ts";
import { service } from "../../../../kubernetes/objects/service.ts";
import { observedObject } from "../../../../kubernetes/update/observed.ts";
import type { ObservedObjects } from "../../../../kubernetes/update/repairs.ts";
import type { RoleSecret } from "../../../common/passwords/role-secret.ts";
import { database, sessionDatabase } from "../../names.ts";
import { poolerProblemFiles } from "../../problems/files.ts";
import type { PostgresqlTransport } from "../../transport.ts";
import { pgbouncer } from "./endpoint.ts";
import { iniFile, pgbouncerPod, poolerCheck } from "./pods.ts";

export interface PgBouncerArgs {
  readonly settings: PgBouncerSettings;
  /** @default there are no clients */
  readonly rolePools?: RolePools | undefined;
  /** The application's logins of later generations. */
  readonly laterLogins: readonly string[];
  readonly image: string;
  readonly pool: NodePool;
  /** Roles that the pooler knows without asking the server. */
  readonly roles: { readonly superuser: RoleSecret; readonly app: RoleSecret };
  readonly transport: PostgresqlTransport;
  /** Login that can read the pooler's statistics. @default none */
  readonly metrics?: RoleSecret;
  /** Digest of the servers' output formats; undefined if the settings have none. */
  readonly formats: string | undefined;
  readonly primary: pulumi.Resource;
  readonly observed: ObservedObjects;
}

/**
 * PgBouncer in front of the PostgreSQL primary. Applications connect to `nx-pgbouncer:5432`: to the application's database
 * in transaction mode, or to its alias in session mode.
 */
export class PgBouncer extends pulumi.ComponentResource {
  readonly connection: Connection;
  readonly sharedVariables: SharedVariables;

  constructor(name: string, args: PgBouncerArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PgBouncer", name, {}, opts);
    const { settings, image, pool, roles, metrics, transport, formats } = args;
    const own = { parent: this };
    const metadata = metadataOf(pgbouncer.name, pgbouncer);

    const { "pgbouncer.ini": template, ...scripts } = readFiles(import.meta.dirname, [
      "pgbouncer.ini",
      "write-userlist.sh",
      "start.sh",
      "login.sh",
      "logs-in.sh",
      "check.sh",
      "stop.sh",
    ]);
    const tlsLines = Object.entries(transport.poolerParameters ?? {}).map(([name, value]) => `${name} = ${value}\n`);
    const ini =
      iniFile(template, image, settings, metrics?.username, args.rolePools, args.laterLogins) + tlsLines.join("");
    const files = { ...scripts, ...poolerProblemFiles(), "pgbouncer.ini": ini };
    const config = configMap(pgbouncer.name, pgbouncer, files, own);

    const pod = pgbouncerPod({
      settings,
      image,
      pool,
      secrets: {
        superuser: roles.superuser.secretName,
        app: roles.app.secretName,
        ...(metrics && { metrics: metrics.secretName }),
      },
      checksums: {
        files: checksum(files),
        superuser: roles.superuser.checksum,
        app: roles.app.checksum,
        ...(metrics && { metrics: metrics.checksum }),
        ...(formats !== undefined && { formats }),
      },
    });
    // A pod that started before the primary has the new formats would keep the former ones. Other changes, such as a new password,
    // must not wait for the primary.
    const running = observedObject(args.observed, "Deployment", pgbouncer.name)?.spec?.template?.metadata?.annotations;
    const first = running?.["checksum/formats"] === formats ? [] : [args.primary];
    new k8s.apps.v1.Deployment(
      name,
      {
        metadata,
        spec: {
          replicas: settings.replicas,
          selector: { matchLabels: pgbouncer.pods },
          strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
          // A new pod becomes ready when it can log in to the primary, which may still be recovering or restarting.
          progressDeadlineSeconds: 1800,
          template: restrictedPod({ ...pod, tls: transport.serverPod }),
        },
      },
      {
        ...own,
        dependsOn: [config, roles.superuser, roles.app, ...(metrics ? [metrics] : []), ...first],
      },
    );
    service(pgbouncer.name, { endpoint: pgbouncer, ports: { pgbouncer: pgbouncer.port } }, own);
    if (settings.replicas > 1) disruptionBudget(metadata, pgbouncer, own);
    const place = { pod: `service/${pgbouncer.name}`, container: "pgbouncer" };
    this.connection = connectionTo({
      name: "pgbouncer",
      title: "PostgreSQL, pooled",
      protocol: "postgresql",
      namespace: pgbouncer.namespace,
      service: pgbouncer.name,
      port: pgbouncer.port,
      credential: credentialFor(roles.app),
      ca: transport.ca,
      client: { ...place, script: "pgbouncer", everyPod: true },
      check: { ...place, command: poolerCheck },
    });
    this.sharedVariables = {
      plain: {
        APP_ENV_POSTGRES_HOST: pgbouncer.host,
        APP_ENV_POSTGRES_PORT: String(pgbouncer.port),
        APP_ENV_POSTGRES_DATABASE: database,
        APP_ENV_POSTGRES_SESSION_HOST: pgbouncer.host,
        APP_ENV_POSTGRES_SESSION_DATABASE: sessionDatabase,
        APP_ENV_POSTGRES_USERNAME: roles.app.username,
      },
      secret: { APP_ENV_POSTGRES_PASSWORD: roles.app.password },
    };
    this.registerOutputs();
  }
}
