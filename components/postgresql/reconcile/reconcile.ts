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
  readonly postgresql: Pick<PostgresqlStore, "primary" | "database" | "superuser" | "captureRevision" | "primaryReady">;
  /** Whether the primary runs and has been reconciled before, so that new passwords need not wait for its rollout. */
  readonly isRunning: boolean;
  /** Their Jobs create `ownRoles`, and grant rights on the same tables. */
  readonly readers: readonly pulumi.Resource[];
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

const environment = ({ postgresql: { primary, database, superuser } }: PostgresqlReconcileArgs) => ({
  PGHOST: primary.host,
  PGPORT: String(primary.port),
  PGDATABASE: database,
  PGUSER: superuser.username,
  PGCONNECT_TIMEOUT: "30",
  VERIFIERS: "/credentials/verifiers",
});

function reconcilePod(args: PostgresqlReconcileArgs, checksums: JobPodArgs["checksums"]): JobPodArgs {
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
        ...environment(args),
        PGPASSWORD: { secret: args.postgresql.superuser.secretName, key: "password" },
        DECLARED: literal(declaration(args)),
      },
      mounts: { scripts: "/scripts", verifiers: "/credentials" },
      resources: { requests: { cpu: "50m", memory: "32Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
    },
  };
}

function loginsPod(args: PostgresqlReconcileArgs, checksums: JobPodArgs["checksums"]): JobPodArgs {
  const { volumes, container, ...pod } = reconcilePod(args, checksums);
  return {
    ...pod,
    volumes: { ...volumes, superuser: secretFiles(args.postgresql.superuser.secretName) },
    container: {
      ...container,
      name: "logins",
      command: ["sh", "/scripts/logins.sh"],
      env: { ...environment(args), SUPERUSER: "/superuser" },
      mounts: { ...container.mounts, superuser: "/superuser" },
    },
  };
}

/** What the settings declare inside PostgreSQL, whoever runs it: the clients' roles, extensions and timeouts. */
export class PostgresqlReconcile extends pulumi.ComponentResource {
  readonly logins: readonly ClientLogin[];
  /** Created when the clients can log in; empty if there are none. */
  readonly loginsReady: readonly pulumi.Resource[];

  constructor(args: PostgresqlReconcileArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlReconcile", name, {}, opts);
    const own = { parent: this };
    this.logins = args.clients.map((client) => new ClientLogin({ store: "postgresql", namespace }, client, own));
    const byRole = this.logins.map(({ username, password }) => [username, password.apply(scramVerifier)] as const);
    const verifiers = pulumi.jsonStringify(Object.fromEntries(byRole));
    const secret = opaqueSecret(name, { namespace }, { verifiers }, own);
    const files = readFiles(import.meta.dirname, [
      "reconcile.sql",
      "logins.sh",
      "logins.sql",
      "rights.sql",
      "clients.sql",
      "extensions.sql",
      "timeouts.sql",
    ]);
    const scripts = configMap(name, { namespace }, files, own);
    const checksums = {
      files: checksum(files),
      // A recovered database has the roles and passwords of its time.
      "primary-server": args.postgresql.captureRevision,
      ...checksumsOf(this.logins),
    };
    const inputs = [scripts, secret, ...this.logins];
    const early = { ...own, dependsOn: [...inputs, ...(args.isRunning ? [] : [args.postgresql.primaryReady])] };
    const logins = { namespace, pod: loginsPod(args, checksums) };
    this.loginsReady = this.logins.length > 0 ? [initJob("nx-postgresql-logins", logins, early)] : [];
    initJob(
      name,
      { namespace, pod: reconcilePod(args, checksums) },
      { ...own, hooks: repeatWarnings(name, args.api), dependsOn: [...inputs, ...this.loginsReady, ...args.readers] },
    );
    this.registerOutputs();
  }
}
