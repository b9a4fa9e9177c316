import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { psql } from "../../../components/contract/psql.ts";
import { declaration } from "../../../components/postgresql/reconcile/reconcile.ts";
import { scramVerifier } from "../../../components/postgresql/reconcile/verifier.ts";
import { clientsOf } from "../../../components/settings/clients.ts";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { Pair, scripts, type CommandResult } from "./server.ts";

const folder = path.join(scripts, "reconcile");
cpSync(path.resolve(import.meta.dirname, "../../../components/postgresql/reconcile"), folder, { recursive: true });
const database = "nx_seller_core";
const application = "nx_seller_operator";
const pair = new Pair(25492);
const { primary } = pair;

/** Runs the Job with these settings. Each client's password is `NAME-VERSION`. */
function reconcile(given: { readonly clients?: object; readonly postgresql?: object }): CommandResult {
  const settings = settingsSchema.parse({ cluster: { context: "any" }, ...given });
  const clients = clientsOf(settings.clients, "postgresql");
  const verifiers = clients.map(({ name, passwordVersion }) => [name, scramVerifier(`${name}-${passwordVersion}`)]);
  writeFileSync(path.join(folder, "verifiers"), JSON.stringify(Object.fromEntries(verifiers)));
  const variables = [
    `DECLARED=${declaration({ settings: settings.postgresql, clients, ownRoles: ["cdc_user"] })}`,
    ...[`VERIFIERS=${folder}/verifiers`, "PGHOST=/var/run/postgresql", "PGUSER=postgres", `PGDATABASE=${database}`],
  ];
  return primary.run("env", ...variables, ...psql, `--file=${folder}/reconcile.sql`);
}

const apply = (given: Parameters<typeof reconcile>[0]) => expect(reconcile(given)).toEqual({ code: 0, output: "" });
const reports = (postgresql: object, more = {}) => ({ clients: { reports: { postgresql, ...more } } });

function as(user: string, statement: string, password = user === application ? `${user}-first` : `${user}-1`): string {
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

describe("a client", () => {
  beforeAll(() => apply(reports({ read: ["sale"], write: ["finance"] })));

  test("has its rights on present and later tables, whoever makes them", () => {
    as(application, "create table finance.totals (id serial)");
    primary.sql("create table finance.imports (id serial)");
    expect(as("reports", "table sale.orders")).toBe("1");
    for (const table of ["finance.totals", "finance.imports"])
      expect(as("reports", `insert into ${table} default values returning id`)).toBe("1");
  });

  test.each([
    "table payment.cards",
    "update sale.orders set id = 2",
    "truncate finance.totals",
    "select setval('finance.totals_id_seq', 1)",
    "create table finance.own ()",
    "create function public.own() returns int return 1",
    "create schema own",
    `set role ${application}`,
  ])("may not %s", (statement) => {
    expect(as("reports", statement)).toContain("permission denied");
  });

  test("keeps the verifier that the poolers know, which is in no log or statistics", () => {
    const verifier = () => primary.sql("select rolpassword from pg_authid where rolname = 'reports'");
    const before = verifier();
    apply(reports({ read: ["sale"], write: ["finance"] }));
    expect(verifier()).toBe(before);
    const recorded = primary.sql("select query from public.pg_stat_statements");
    expect(readFileSync(path.join(primary.data, "log/server.log"), "utf8") + recorded).not.toContain("SCRAM-SHA-256$");
  });

  test("loses what is no longer declared, on later tables too, and its former password", () => {
    apply(reports({ read: ["finance"] }, { passwordVersion: 2 }));
    expect(as("reports", "select")).toContain("password authentication failed");
    apply(reports({ read: ["finance"] }));
    as(application, "create table finance.later (id int)");
    expect(as("reports", "select count(*) from finance.later")).toBe("0");
    for (const statement of ["table sale.orders", "delete from finance.totals", "insert into finance.later values (1)"])
      expect(as("reports", statement)).toContain("permission denied");
  });

  test.each(["sales", "pg_catalog", "data_layer"])(
    "cannot have the schema %s, and is narrowed all the same",
    (schema) => {
      const { code, output } = reconcile(reports({ read: [schema] }));
      expect(output).toContain(`clients.reports.postgresql: the application owns no schema "${schema}"`);
      expect(code).toBe(3);
      expect(as("reports", "table finance.totals")).toContain("permission denied");
      expect(as("reports", "table pg_authid")).toContain("permission denied");
    },
  );

  test("is refused while every role may create objects that the application would then own", () => {
    as(application, "grant create on schema public to public");
    expect(reconcile(reports({ read: ["sale"] })).output).toContain("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    as(application, "revoke create on schema public from public");
  });

  test("does not take the role of a person, and its removal leaves that role and its own data", () => {
    primary.sql("create role analyst login password 'own'");
    const taken = reconcile({
      clients: { ...reports({ read: ["sale"] }).clients, analyst: { postgresql: { read: ["sale"] } } },
    });
    expect(taken.output).toContain("clients.analyst: somebody has made a role of this name");
    const object = as("reports", "select lo_from_bytea(0, 'kept')");
    apply({});
    expect(primary.sql("select count(*) from pg_roles where rolname = 'reports'")).toBe("0");
    expect(as("analyst", "select 1", "own")).toBe("1");
    expect(as(application, `select encode(lo_get(${object}), 'escape')`)).toBe("kept");
  });
});

describe("timeouts", () => {
  const pause = "select 'slept' from pg_sleep(0.3)";

  test("end the application's statements, and none of the layer's own roles", () => {
    primary.sql("create role cdc_user login password 'cdc_user-1'; alter role all set lock_timeout = '7s'");
    const postgresql = { parameters: { statement_timeout: "100ms", transaction_timeout: "150ms" } };
    apply({ postgresql });
    apply({ postgresql });
    expect(as(application, pause)).toContain("timeout");
    expect([as("cdc_user", pause), as("repl_user", pause, "repl_user-first"), primary.sql(pause)]).toEqual(
      Array(3).fill("slept"),
    );
  });

  test("go with their setting, and leave an administrator's", () => {
    apply({});
    expect(as(application, pause)).toBe("slept");
    expect(as(application, "show lock_timeout")).toBe("7s");
  });
});

test("extensions are created in public, also those that need a superuser or cannot move, and are never dropped", () => {
  const extensions = ["cube", "earthdistance", "pageinspect", "pg_trgm", "plpgsql", "xml2"];
  const found = `select string_agg(extname || ' ' || extnamespace::regnamespace, ', ' order by extname)
                   from pg_extension where extname = any ('{${extensions.join()}}')`;
  const expected = extensions.map((name) => `${name} ${name === "plpgsql" ? "pg_catalog" : "public"}`).join(", ");
  apply({ postgresql: { extensions } });
  apply({});
  expect(primary.sql(found)).toBe(expected);
  expect(as(application, "select similarity('a', 'a'), earth_distance(ll_to_earth(0, 0), ll_to_earth(0, 0))")).toBe(
    "1|0",
  );
});
