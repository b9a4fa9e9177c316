/** A primary on this machine, and the Jobs that bring it to what the settings declare. */
import { afterAll, beforeAll, expect } from "@jest/globals";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { declaration } from "../../../components/stores/postgresql/reconcile/reconcile.ts";
import { scramVerifier } from "../../../components/stores/postgresql/reconcile/verifier.ts";
import { clientsOf } from "../../../components/settings/clients.ts";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { Pair, scripts, type CommandResult } from "../../support/servers/server.ts";

const folder = path.join(scripts, "reconcile");
cpSync(path.resolve(import.meta.dirname, "../../../components/stores/postgresql/reconcile"), folder, {
  recursive: true,
});
export const database = "nx_seller_core";
export const application = "nx_seller_operator";
export const firstPassword = (user: string) => (user === application ? `${user}-first` : `${user}-1`);

export const reports = (postgresql: object, more = {}) => ({ clients: { reports: { postgresql, ...more } } });

/** Runs for all tests of the calling file. */
export function reconciledPrimary(port: number) {
  const pair = new Pair(port);
  const { primary } = pair;
  primary.environment["APP_DATABASE"] = database;
  const secret = path.join(primary.environment["CREDENTIALS"] ?? "", "clients");
  mkdirSync(secret);

  /** Runs the Job with these settings. Each client's password is `NAME-VERSION`. */
  function reconcile(given: { readonly clients?: object; readonly postgresql?: object }): CommandResult {
    const settings = settingsSchema.parse({ cluster: { context: "any" }, ...given });
    const clients = clientsOf(settings.clients, "postgresql");
    const verifiers = clients.map(({ name, passwordVersion }) => [name, scramVerifier(`${name}-${passwordVersion}`)]);
    writeFileSync(path.join(secret, "verifiers"), JSON.stringify(Object.fromEntries(verifiers)));
    return primary.job(`${folder}/reconcile.sql`, `DECLARED=${declaration(settings)}`);
  }

  const apply = (given: Parameters<typeof reconcile>[0]) => expect(reconcile(given)).toEqual({ code: 0, output: "" });

  function as(user: string, statement: string, password = firstPassword(user)): string {
    const address = `host=127.0.0.1 dbname=${database} user=${user} password=${password}`;
    return primary.run("psql", "-XAtq", "-c", statement, address).output.trim();
  }

  beforeAll(async () => {
    const options = Object.entries({
      listen_addresses: "127.0.0.1",
      hba_file: path.join(scripts, "pg_hba.conf"),
      shared_preload_libraries: "pg_stat_statements",
      log_statement: "all",
      // A pipe that this process does not empty while it runs a command would stop the server.
      logging_collector: "on",
      log_filename: "server.log",
    }).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
    expect(primary.script("init-primary.sh", ...options)).toMatchObject({ code: 0 });
    primary.start("start-primary.sh", ...options);
    await primary.until(() => primary.sql("select 1") === "1");
    as(application, "create table sale.orders as select 1 as id; create table payment.cards (id int)");
  });
  afterAll(async () => {
    await primary.stop();
    await pair.remove();
  });

  return { pair, primary, reconcile, apply, as };
}
