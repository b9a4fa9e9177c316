/** A client's rights, while the application's migrations and further updates run. */
import { beforeAll, beforeEach, expect, test } from "@jest/globals";
import { blocksOf } from "../../support/page.ts";
import { application, database, reconciledPrimary, reports } from "./reconciled.ts";

const { primary, reconcile, apply, as } = reconciledPrimary(25496);
const declared = reports({ read: ["sale"], write: ["crm"] });
const [read, write] = ["SELECT", "DELETE INSERT SELECT UPDATE"];
const well = { code: 0, output: "" };

const migrate = (statements: string, role = application) =>
  expect(primary.sql(`set client_min_messages = warning; set session authorization ${role}; ${statements}`)).toBe("");
const rightsOn = (relation: string) =>
  primary.sql(`select string_agg(privilege_type, ' ' order by privilege_type) from pg_class, aclexplode(relacl)
                where oid = '${relation}'::regclass and grantee = 'reports'::regrole`);
const login = (user: string, password: string, name = database) =>
  `host=127.0.0.1 dbname=${name} user=${user} password=${password}`;

function restoreOwnDump() {
  const [own, file] = [login(application, `${application}-first`), `${primary.volume}/dump`];
  expect(primary.run("pg_dump", "--format=custom", "--schema=crm", `--file=${file}`, own)).toEqual(well);
  return primary.run("pg_restore", "--clean", "--single-transaction", `--dbname=${own}`, file);
}

beforeAll(() => migrate(`create role migrator in role ${application}`, "postgres"));
beforeEach(() => {
  migrate("drop schema if exists crm, other cascade", "postgres");
  migrate("create schema crm; create table crm.leads (id serial primary key)");
  apply(declared);
});

test("a schema that is yet to be made is a warning, and status names it until a migration makes it", () => {
  const missing = expect.stringContaining('clients.loyalty.postgresql: the application has no schema "other"');
  const clients = { ...declared.clients, loyalty: { postgresql: { write: ["other"] } } };
  expect(reconcile({ clients })).toEqual({ code: 0, output: missing });
  expect(primary.script("check.sh")).toEqual({ code: 1, output: missing });
  migrate("create schema other create table points (id serial)");
  expect(as("loyalty", "insert into other.points default values returning id")).toBe("1");
  expect(primary.script("check.sh")).toEqual(well);
});

test.each([
  [application, application],
  [application, "migrator"],
  [application, "postgres"],
  ["migrator", "migrator"],
  ["postgres", "postgres"],
])("in a schema that %s makes again, it has its rights on all that %s makes", (owner, maker) => {
  migrate("drop schema crm cascade; create schema crm", owner);
  migrate(
    `create table crm.leads (id serial, number int generated always as identity); alter table crm.leads add later serial;
     create table crm.parts (id int) partition by list (id); create table crm.part partition of crm.parts default;
     create view crm.shown as select 1; create materialized view crm.kept as select 1; create sequence crm.numbers;
     create table crm.copied as select 1; select 1 into crm.selected;
     create type crm.pair as (a int); create function crm.one() returns crm.pair return row(1)::crm.pair`,
    maker,
  );
  const insert = "insert into crm.leads default values returning *, nextval('crm.numbers'), crm.one()";
  expect(as("reports", insert)).toBe("1|1|1|1|(1)");
  for (const name of ["parts", "part", "shown", "kept", "copied", "selected"])
    expect(rightsOn(`crm.${name}`)).toBe(write);
});

test("a table that moves has the rights of its new schema, with its sequence", () => {
  migrate("alter table crm.leads set schema sale");
  expect(["sale.leads", "sale.leads_id_seq"].map(rightsOn)).toEqual([read, read]);
  migrate("alter table sale.leads set schema payment");
  expect(rightsOn("payment.leads")).toBe("");
  migrate("set session_replication_role = replica; alter table payment.leads set schema crm", "postgres");
  expect(as("reports", "insert into crm.leads default values returning id")).toBe("1");
});

test("the rights stay with the name when schemas are swapped", () => {
  migrate(`create schema next; create table next.leads as select 2;
           alter schema crm rename to other; alter schema next rename to crm;
           create table crm.later (); create table other.later ()`);
  expect(as("reports", "table crm.leads")).toBe("2");
  expect(["crm.later", "other.leads", "other.later"].map(rightsOn)).toEqual([write, "", ""]);
});

test("a migration's GRANT and REVOKE outlast other migrations, other updates and wider rights", () => {
  migrate(`create table sale.secrets (id int); create view sale.hidden as select 1;
           revoke all on sale.secrets, sale.hidden from reports; grant truncate on crm.leads to reports;
           alter table sale.secrets add name text; create or replace view sale.hidden as select 2;
           create schema if not exists sale; create table if not exists sale.secrets ()`);
  const unrelated = { ...declared, postgresql: { parameters: { statement_timeout: "45s" } } };
  for (const settings of [unrelated, reports({ write: ["sale", "crm"] }), declared]) {
    apply(settings);
    expect(["sale.secrets", "sale.hidden"].map(rightsOn)).toEqual(["", ""]);
    expect(as("reports", "truncate crm.leads")).toBe("");
  }
});

test("status names a schema that a migration has closed to the client, or opened to all", () => {
  migrate("revoke usage on schema crm from reports; grant create on schema crm to public");
  const { output } = primary.script("check.sh");
  const fixes = output.match(/(GRANT|REVOKE) .*/g) ?? [];
  expect(fixes).toHaveLength(2);
  migrate(fixes.join(";"));
  expect(primary.script("check.sh")).toEqual(well);
});

test("the application restores its own dump", () => {
  expect(restoreOwnDump()).toEqual(well);
  expect(as("reports", "insert into crm.leads default values returning id")).toBe("1");
});

test("the restore of an older dump without its rights gives today's, also after a client's removal", () => {
  const dump = "pg_dump --format=custom --schema=crm --file=crm.dump";
  const restore = 'pg_restore --clean --if-exists --single-transaction --no-acl --dbname="$PGDATABASE" crm.dump';
  const own = `PGHOST=127.0.0.1 PGDATABASE=${database} PGUSER=${application} PGPASSWORD=${application}-first`;
  const type = (line = "") => primary.run("sh", "-ec", `cd "$0"; export ${own}; ${line}`, primary.volume);
  migrate("insert into crm.leads default values");
  apply({ clients: { ...declared.clients, former: { postgresql: { write: ["crm"] } } } });
  expect(type(dump)).toEqual(well);
  migrate("truncate crm.leads");
  apply(reports({ read: ["crm"] }));
  expect(type(restore)).toEqual(well);
  expect([as("reports", "table crm.leads"), rightsOn("crm.leads")]).toEqual(["1", read]);
});

test("a role that was dropped by hand comes back with its rights", () => {
  migrate("drop owned by reports; drop role reports", "postgres");
  apply(declared);
  expect(rightsOn("crm.leads")).toBe(write);
});

test("a client of release 0.4 keeps what a migration has revoked, and is narrowed in the same update", () => {
  migrate("create table sale.wages (); revoke all on sale.wages from reports");
  migrate(
    `drop function if exists data_layer.applied_clients, data_layer.follow_migration, data_layer.former_clients cascade;
     alter default privileges in schema sale grant select on sequences to reports;
     alter default privileges for role postgres, migrator in schema crm grant select, usage on sequences to reports`,
    "postgres",
  );
  apply(reports({ read: ["sale", "crm"] }));
  expect(["sale.orders", "sale.wages", "crm.leads"].map(rightsOn)).toEqual([read, "", read]);
  expect(restoreOwnDump()).toEqual(well);
});

test("it logs in to no other database, also a later one, while a member of its role does", () => {
  expect(as(application, "create database other_service")).toBe("");
  migrate("create role analyst login password 'own' in role reports", "postgres");
  as("reports", "alter role reports reset all");
  const enter = (address: string) => primary.run("psql", "-XAtc", "select 1", address).output;
  for (const name of ["other_service", "postgres", "template1"]) {
    const own = login("reports", "reports-1", name);
    expect(enter(own)).toContain(`a client may log in only to ${database}`);
    expect(enter(`${own} options=--session_preload_libraries=`)).toContain("permission denied");
    expect(enter(login("analyst", "own", name))).toBe("1\n");
    expect(enter(login(application, `${application}-first`, name))).toBe("1\n");
  }
});

test("the page's statements give it what maintains a table", () => {
  migrate("create table finance.totals (id serial); create materialized view finance.sums as select 1");
  apply(reports({ write: ["finance"] }));
  const uses = ["refresh materialized view finance.sums", "select setval('finance.totals_id_seq', 9)"];
  uses.push("analyze finance.totals", "truncate finance.totals");
  for (const use of uses) expect(as("reports", use)).toContain("permission denied");
  migrate(blocksOf("docs/logins.md", "Migrations", "sql").join(""));
  expect(uses.map((use) => as("reports", use))).toEqual(["", "9", "", ""]);
});

test("the page's statements close what PUBLIC gives, and the application keeps it", () => {
  migrate("create function public.refund(int) returns int security definer return 1");
  const uses = ["select refund(1)", "select lo_from_bytea(0, 'a')", "select lo_create(0)", "select lo_creat(-1)"];
  uses.push("select pg_logical_emit_message(true, 'a', 'b')", "create temporary table own ()");
  for (const use of uses) expect(as("reports", use)).not.toContain("ERROR");
  migrate(blocksOf("docs/logins.md", "What every role may do", "sql").join(""), "postgres");
  for (const use of uses) {
    expect(as("reports", use)).toContain("permission denied");
    expect(as(application, use)).not.toContain("ERROR");
  }
});
