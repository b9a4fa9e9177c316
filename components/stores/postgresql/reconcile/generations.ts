import * as pulumi from "@pulumi/pulumi";
import { clientsOf } from "../../../settings/clients.ts";
import type { Settings } from "../../../settings/index.ts";
import { hasFirstGeneration, laterLogins } from "../../../settings/rotation.ts";
import type { Credential } from "../../../contract/credential.ts";
import type { PostgresqlStore } from "../../../contract/stores.ts";
import { checksum, readFiles } from "../../../kubernetes/objects/config-files.ts";
import { repeatWarnings } from "../../../kubernetes/objects/job-warnings.ts";
import { opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import type { StoreContext } from "../../common/context.ts";
import { checksumsOf, ClientLogin } from "../../common/passwords/client-login.ts";
import { sqlJob } from "../../common/sql-job.ts";
import { roles } from "../names.ts";
import { postgresqlReconcile } from "./endpoint.ts";
import { scramVerifier } from "./verifier.ts";

const name = "nx-postgresql-generations";
const { namespace } = postgresqlReconcile;

/** The further logins of the shared login and of the clients, each with the role that it stands for. */
export const furtherLogins = (settings: Settings) =>
  [
    { name: roles.app, passwordVersion: settings.postgresql.passwordVersion.nx_seller_operator },
    ...clientsOf(settings.clients, "postgresql"),
  ].flatMap(({ name, passwordVersion }) => laterLogins(settings, { name, passwordVersion, role: name }));

/**
 * Declares the logins of later generations, and the Job that ends when they work.
 *
 * @param opts must wait for the clients' roles
 */
export function laterGenerations(
  args: StoreContext & { readonly postgresql: PostgresqlStore; readonly first: readonly ClientLogin[] },
  opts: pulumi.CustomResourceOptions & { readonly parent: pulumi.Resource },
) {
  const own = { parent: opts.parent };
  const declared = furtherLogins(args.settings).map(
    (each) => [each.role, new ClientLogin({ store: "postgresql", namespace }, each, own)] as const,
  );
  const logins = declared.map(([, login]) => login);
  const entry = (role: string, { username, password }: Credential, saltKey = password) =>
    [username, { role, verifier: pulumi.all([password, saltKey]).apply((given) => scramVerifier(...given)) }] as const;
  const { app } = args.postgresql;
  // Each first login keeps the salt that CloudNativePG or logins.sql gives it, because a new one would upset PgBouncer.
  const firstEntries = () => [
    entry(app.username, app, app.checksum),
    ...args.first.map((login) => entry(login.username, login)),
  ];
  const byName = [
    ...declared.map(([role, login]) => entry(role, login)),
    ...(hasFirstGeneration(args.settings) ? [] : firstEntries()),
  ];
  const secret = opaqueSecret(name, { namespace }, { logins: pulumi.jsonStringify(Object.fromEntries(byName)) }, own);
  // The Job copies the settings that admit a client to its databases.
  const rights = JSON.stringify(clientsOf(args.settings.clients, "postgresql").map((client) => client.rights));
  const job = {
    endpoint: postgresqlReconcile,
    container: "generations",
    files: readFiles(import.meta.dirname, ["generations.sql"]),
    secrets: { generations: name },
    checksums: { ...checksumsOf(logins), rights: checksum({ rights }) },
  };
  const dependsOn = [secret, ...logins, args.postgresql.primaryReady];
  const options = { ...pulumi.mergeOptions(opts, { dependsOn }), ...own, hooks: repeatWarnings(name, args.api) };
  return { logins, secrets: job.secrets, ready: sqlJob(name, args, job, options) };
}
