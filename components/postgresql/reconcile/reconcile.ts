import * as pulumi from "@pulumi/pulumi";
import type { ClientOf } from "../../settings/clients.ts";
import type { NodePool, PostgresqlSettings } from "../../settings/index.ts";
import type { ClusterApi } from "../../cluster/api.ts";
import { psql } from "../../contract/psql.ts";
import { reconcilers } from "../../contract/reconcilers.ts";
import type { PostgresqlStore } from "../../contract/stores.ts";
import { checksum, readFiles } from "../../kubernetes/config-files.ts";
import { initJob } from "../../kubernetes/init-job.ts";
import { repeatWarnings } from "../../kubernetes/job-warnings.ts";
import { configMap, opaqueSecret } from "../../kubernetes/objects.ts";
import { configFiles, literal, secretFiles, type JobPodArgs } from "../../kubernetes/pod.ts";
import { checksumsOf, ClientLogin } from "../../passwords/client-login.ts";
import { declaredTimeouts } from "../parameters.ts";
import { postgresqlReconcile } from "./endpoint.ts";
import { scramVerifier } from "./verifier.ts";

const { name, namespace } = reconcilers.postgresql;

export interface PostgresqlReconcileArgs {
  readonly api: ClusterApi;
  readonly settings: PostgresqlSettings;
  readonly clients: readonly ClientOf<"postgresql">[];
  readonly postgresql: Pick<PostgresqlStore, "primary" | "database" | "superuser" | "captureRevision">;
  /** Roles of the layer's other components, for which no timeout holds. */
  readonly ownRoles: readonly string[];
  /** Image with the PostgreSQL clients. */
  readonly image: string;
  readonly pool: NodePool;
}

const accessBySchema = (rights: ClientOf<"postgresql">["rights"]) =>
  Object.fromEntries(
    (["read", "write"] as const).flatMap((access) => (rights[access] ?? []).map((schema) => [schema, access])),
  );

/** What the SQL reads, without the passwords. */
export const declaration = (args: Pick<PostgresqlReconcileArgs, "settings" | "clients" | "ownRoles">): string =>
  JSON.stringify({
    clients: Object.fromEntries(args.clients.map((client) => [client.name, accessBySchema(client.rights)])),
    extensions: args.settings.extensions,
    timeouts: declaredTimeouts(args.settings),
    ownRoles: args.ownRoles,
  });

function reconcilePod(args: PostgresqlReconcileArgs, checksums: JobPodArgs["checksums"]): JobPodArgs {
  const { primary, database, superuser } = args.postgresql;
  return {
    labels: postgresqlReconcile.pods,
    checksums,
    pool: args.pool,
    // `postgres` in the image.
    uid: 70,
    gracePeriod: 5,
    volumes: { scripts: configFiles(name), verifiers: secretFiles(name) },
    initContainers: [],
    container: {
      name: "reconcile",
      image: args.image,
      command: [...psql, "--file=/scripts/reconcile.sql"],
      env: {
        PGHOST: primary.host,
        PGPORT: String(primary.port),
        PGDATABASE: database,
        PGUSER: superuser.username,
        PGPASSWORD: { secret: superuser.secretName, key: "password" },
        PGCONNECT_TIMEOUT: "30",
        DECLARED: literal(declaration(args)),
        VERIFIERS: "/credentials/verifiers",
      },
      mounts: { scripts: "/scripts", verifiers: "/credentials" },
      resources: { requests: { cpu: "50m", memory: "32Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
    },
  };
}

/** What the settings declare inside PostgreSQL, whoever runs it: the clients' roles, extensions and timeouts. */
export class PostgresqlReconcile extends pulumi.ComponentResource {
  readonly logins: readonly ClientLogin[];

  constructor(args: PostgresqlReconcileArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlReconcile", name, {}, opts);
    const own = { parent: this };
    this.logins = args.clients.map((client) => new ClientLogin({ store: "postgresql", namespace }, client, own));
    const byRole = this.logins.map(({ username, password }) => [username, password.apply(scramVerifier)] as const);
    const verifiers = pulumi.jsonStringify(Object.fromEntries(byRole));
    const secret = opaqueSecret(name, { namespace }, { verifiers }, own);
    const files = readFiles(import.meta.dirname, [
      "reconcile.sql",
      "logins.sql",
      "rights.sql",
      "clients.sql",
      "extensions.sql",
      "timeouts.sql",
    ]);
    const scripts = configMap(name, { namespace }, files, own);
    const pod = reconcilePod(args, {
      files: checksum(files),
      // A recovered database has the roles and passwords of its time.
      "primary-server": args.postgresql.captureRevision,
      ...checksumsOf(this.logins),
    });
    initJob(
      name,
      { namespace, pod },
      { ...own, hooks: repeatWarnings(name, args.api), dependsOn: [scripts, secret, ...this.logins] },
    );
    this.registerOutputs();
  }
}
