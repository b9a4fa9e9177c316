import * as pulumi from "@pulumi/pulumi";
import { clientsOf, databasesOf, schemaClientsOf, type ClientOf } from "../../../settings/clients.ts";
import type { Settings } from "../../../settings/index.ts";
import { firstLogin, usesGenerations } from "../../../settings/rotation.ts";
import { usesSearch } from "../../../settings/search.ts";
import { readerRoles } from "../../../contract/names.ts";
import { reconcilers } from "../../../contract/reconcilers.ts";
import type { PostgresqlStore } from "../../../contract/stores.ts";
import { readFiles } from "../../../kubernetes/objects/config-files.ts";
import { repeatWarnings } from "../../../kubernetes/objects/job-warnings.ts";
import { opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import { literal } from "../../../kubernetes/objects/pod.ts";
import { checksumsOf, ClientLogin } from "../../common/passwords/client-login.ts";
import { declaredTimeouts } from "../parameters.ts";
import type { StoreContext } from "../../common/context.ts";
import { sqlJob } from "../../common/sql-job.ts";
import { observedObject, observedPrimary, readyPods } from "../../../kubernetes/update/observed.ts";
import { postgresqlReconcile } from "./endpoint.ts";
import { laterGenerations } from "./generations.ts";
import { scramVerifier } from "./verifier.ts";

const { name, namespace } = reconcilers.postgresql;

export interface PostgresqlReconcileArgs extends StoreContext {
  readonly postgresql: PostgresqlStore;
  /** Their Jobs create the layer's own roles, and grant rights on the same tables. */
  readonly readers: readonly pulumi.Resource[];
}

const accessBySchema = (rights: ClientOf<"postgresql">["rights"]) =>
  Object.fromEntries(
    (["read", "write"] as const).flatMap((access) => (rights[access] ?? []).map((schema) => [schema, access])),
  );

const wantedDatabases = ({ clients }: Settings) =>
  databasesOf(clients).map(({ client, name }) => ({
    rolname: client,
    datname: name,
    stays_out: !schemaClientsOf(clients).some((each) => each.name === client),
  }));

/** What the SQL reads, without the passwords. */
export const declaration = (settings: Settings): string =>
  JSON.stringify({
    clients: Object.fromEntries(
      schemaClientsOf(settings.clients).map((client) => [client.name, accessBySchema(client.rights)]),
    ),
    databases: wantedDatabases(settings),
    extensions: settings.postgresql.extensions,
    timeouts: declaredTimeouts(settings.postgresql),
    // No timeout holds for them.
    ownRoles: [readerRoles.capture, ...(usesSearch(settings) ? [readerRoles.search] : [])],
  });

/** What the settings declare inside PostgreSQL, whoever runs it: the clients' roles and databases, extensions and timeouts. */
export class PostgresqlReconcile extends pulumi.ComponentResource {
  readonly logins: readonly ClientLogin[];
  /** Created when the clients can log in; empty if there are none. */
  readonly loginsReady: readonly pulumi.Resource[];

  constructor(args: PostgresqlReconcileArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlReconcile", name, {}, opts);
    const own = { parent: this };
    const { settings, observed } = args;
    const first = clientsOf(settings.clients, "postgresql").map(
      (client) => new ClientLogin({ store: "postgresql", namespace }, firstLogin(settings, client), own),
    );
    const byRole = first.map(({ username, password }) => [username, password.apply(scramVerifier)] as const);
    const verifiers = pulumi.jsonStringify(Object.fromEntries(byRole));
    const secret = opaqueSecret(name, { namespace }, { verifiers }, own);
    const files = readFiles(import.meta.dirname, [
      "reconcile.sql",
      "logins.sql",
      "databases.sql",
      "generations.sql",
      "rights.sql",
      "migrations.sql",
      "changes.sql",
      "clients.sql",
      "extensions.sql",
      "timeouts.sql",
    ]);
    const job = { endpoint: postgresqlReconcile, secrets: { clients: name }, checksums: checksumsOf(first) };
    const inputs = [secret, ...first];
    // New passwords need not wait for the rollout of a primary that runs, and has been reconciled before. They must wait for a move to
    // another server: the Job would let the clients into the former one again, which may have locked them out.
    const former = observedObject(observed, "Job", name);
    const { captureRevision } = args.postgresql;
    const server = former?.spec?.template?.metadata?.annotations?.["checksum/primary-server"] ?? captureRevision;
    const isRunning = former && server === captureRevision && readyPods(observedPrimary(observed, settings)) > 0;
    const early = { ...own, dependsOn: [...inputs, ...(isRunning ? [] : [args.postgresql.primaryReady])] };
    const logins = {
      ...job,
      container: "logins",
      files: { "logins.sql": files["logins.sql"], "databases.sql": files["databases.sql"] },
      env: { DECLARED: literal(JSON.stringify({ databases: wantedDatabases(settings) })) },
    };
    const roles = first.length > 0 ? [sqlJob("nx-postgresql-logins", args, logins, early)] : [];
    const later = usesGenerations(settings)
      ? laterGenerations({ ...args, first }, { ...own, dependsOn: roles })
      : undefined;
    this.logins = [...first, ...(later?.logins ?? [])];
    this.loginsReady = [...roles, ...(later ? [later.ready] : [])];
    const secrets = { ...job.secrets, ...later?.secrets };
    sqlJob(
      name,
      args,
      { ...job, secrets, container: "reconcile", files, env: { DECLARED: literal(declaration(settings)) } },
      { ...own, hooks: repeatWarnings(name, args.api), dependsOn: [...inputs, ...this.loginsReady, ...args.readers] },
    );
    this.registerOutputs();
  }
}
