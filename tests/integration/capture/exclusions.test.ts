/** What the database reports about the setting `debezium.exclude`. values/suites/exclusions.ts has the real connector. */
import { expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import { debezium } from "../../../components/settings/debezium.ts";
import { heartbeat } from "../../../components/stores/debezium/capture/pods.ts";
import { eventually } from "../../support/eventually.ts";
import { excludingDatabase, keyless, outside, partitioned, usual } from "./excluding.ts";

const {
  database,
  app,
  other,
  superuser,
  sessionOf,
  migrate,
  problems,
  identityOf,
  exclude,
  notices,
  exposures,
  forget,
} = excludingDatabase(27260);

const runJob = (entries: readonly string[], commit?: string) =>
  database.prepareCapture(undefined, commit, `EXCLUDED=${JSON.stringify(entries)}`);

test.each([
  ["alter table sale.sessions rename to logins", "sale.logins"],
  [
    "alter table sale.sessions set schema away; alter table away.sessions rename to s; alter table away.s set schema sale",
    "sale.s",
  ],
  ["alter table sale.users rename to people", "sale.people.hash"],
  ["alter table sale.users rename hash to digest; alter table sale.users add hash text", "sale.users.digest"],
  [
    "drop table sale.users; create table sale.users (hash text); alter table sale.users rename hash to h",
    "sale.users.h",
  ],
  ["alter table sale.users drop constraint users_pkey, add primary key (id, hash)", "sale.users"],
  ["alter table sale.users drop constraint users_pkey; create unique index on sale.users (hash)", "sale.users"],
  [`${partitioned("sessions", "token text")}; alter table sale.sessions detach partition sale.part`, "sale.part"],
  [`${partitioned("users", "hash text")}; alter table sale.users detach partition sale.part`, "sale.part.hash"],
  [`${keyless}; alter table sale.users add "externalId" int unique, add unique (hash)`, "sale.users"],
  [`${keyless}; create unique index a on sale.users (id); create unique index b on sale.users (hash)`, "sale.users"],
  [`${keyless}; create unique index on sale.users (lower(note), hash) where id > 0`, "sale.users"],
  [`${keyless}; create unique index on sale.users (id) include (hash)`, "sale.users"],
  ["create table sale.admins () inherits (sale.users)", "sale.admins.hash"],
  ["create table sale.every (token text); alter table sale.sessions inherit sale.every", "sale.every"],
  [
    "create table sale.every (like sale.sessions) partition by list (token); alter table sale.every attach partition sale.sessions default",
    "sale.every",
  ],
])("`%s` fails the check, until %s is excluded too", async (migration, entry) => {
  await app(migration);
  expect(await exposures()).toEqual([expect.stringContaining(` add ${entry} to debezium.exclude`)]);
  const table = entry.split(".").slice(0, 2).join(".");
  await superuser(`call debezium.send_tables('${table}'); select debezium.signal_next()`);
  expect(await superuser(`select from debezium.request where table_id = '${table}'::regclass and ticket > 0`)).toEqual(
    [],
  );

  await exclude(...usual, entry);
  expect(await exposures()).toEqual([]);
  expect(await superuser("select name from debezium.exposed_topic")).toEqual([table]);
});

test.each([
  ["away.tokens", outside("sale.part"), "sale.part"],
  ["away.tokens.hash", outside("sale.part"), "sale.part.hash"],
  ["away.tokens.hash", `${outside("away.part")}; alter table away.part set schema sale`, "sale.part.hash"],
  [
    "away.tokens",
    `${outside("sale.part")} partition by list (id); create table sale.leaf partition of sale.part default`,
    "sale.part",
  ],
  [
    "away.leaf",
    `${outside("sale.part")} partition by list (id); create table away.leaf partition of sale.part default`,
    "sale.part",
  ],
  ["sale.sessions", `${partitioned("sessions", "t text")}; alter table sale.sessions set schema away`, "sale.part"],
  ["sale.users.hash", `${partitioned("users", "hash text")}; grant select on sale.part to public`, "sale.part.hash"],
])("with the entry %s, `%s` gives a partition its own topic, and fails the check", async (entry, migration, cure) => {
  await exclude(entry);
  await migrate(migration);
  expect(await exposures()).toEqual([expect.stringMatching(`a topic of its own .* add ${cure} to debezium.exclude`)]);
  await exclude(entry, cure);
  expect(await exposures()).toEqual([]);
});

test("a partition has no topic if its table is published, even if only other tables of that schema are captured", async () => {
  await migrate(`${partitioned("users", "hash text")}; alter table sale.part set schema public`);
  const captured = await superuser("select captured::text from debezium.declaration");
  await superuser("begin; update debezium.declaration set captured = '{sale.other,public}'");
  const found = await exposures();
  await superuser("rollback");
  expect([captured, found]).toEqual([[expect.stringContaining("public")], []]);
});

test("a concurrent detach that was interrupted fails the check", async () => {
  await migrate(`drop table sale.sessions; create table sale.sessions (id int) partition by list (id);
    create table sale.part partition of sale.sessions for values in (1)`);
  await forget();
  await other("begin; table sale.sessions");
  const [pid] = await app("select pg_backend_pid()");
  const detach = app("alter table sale.sessions detach partition sale.part concurrently").catch(String);
  await eventually(async () => (await superuser("select 1 from pg_inherits where inhdetachpending")).length > 0);
  await superuser(`select pg_cancel_backend(${pid})`);
  expect(await detach).toContain("canceling");
  await other("rollback");
  await superuser("select debezium.beat()");
  expect(await superuser("select name from debezium.exposed_topic")).toEqual(["sale.part"]);
  expect(await exposures()).toEqual([expect.stringContaining("add sale.part to")]);
});

test.each([
  ["fails the check", "select", "the excluded sale.users.hash can be part of the message keys"],
  ["still fails it when it is dropped", "drop index sale.failed", "the topics of sale.users must be assumed"],
])("the index of a failed concurrent build %s", async (_, statement, expected) => {
  await migrate(`${keyless}; insert into sale.users values (2, 'a')`);
  await forget();
  await expect(app("create unique index concurrently failed on sale.users (hash)")).rejects.toThrow("could not create");
  await app(statement);
  expect(await problems()).toContainEqual(expect.stringContaining(expected));
});

test.each([
  ["its entry is removed while it is a key", `${keyless}, add unique (hash)`, () => exclude()],
  ["its entry is removed after a rename", "alter table sale.users rename hash to digest", () => exclude()],
  [
    "its rename is accepted",
    "alter table sale.users rename hash to digest",
    () => superuser("delete from debezium.excluded_value where column_name = 'digest'"),
  ],
])("copies still lack a column when %s, which gives a notice", async (_, migration, end) => {
  await app(migration);
  await forget();
  await end();
  expect(await notices()).toContainEqual(expect.stringMatching(/^copies of sale.users .* no longer excluded/));
});

test("until the connector has a new entry too, the check fails and the snapshot still waits", async () => {
  const connector = sessionOf("cdc_user");
  async function snapshotsWith(entries: readonly string[]): Promise<string[]> {
    const query = heartbeat(debezium.parse({ exclude: entries }));
    for (let beat = 0; beat < 2; beat++) await connector(query);
    await superuser("select pg_replication_slot_advance('nx_debezium', pg_current_wal_lsn())");
    await connector(query);
    return superuser("select count(*) from debezium.signal where type = 'execute-snapshot'");
  }
  await app(`alter table sale.users rename hash to "Mật'"`);
  await superuser("select debezium.read_journal(); call debezium.send_tables('sale.users')");
  expect(await snapshotsWith(usual)).toEqual(["0"]);

  const wanted = [...usual, "sale.users.Mật'"];
  await exclude(...wanted);
  expect(await snapshotsWith(usual)).toEqual(["0"]);
  expect(await problems()).toContainEqual(expect.stringMatching(/^Debezium does not exclude sale.users.mật' yet/));
  expect(await snapshotsWith(wanted)).toEqual(["1"]);
  expect((await problems()).join()).not.toContain("does not exclude");
});

test("a renamed schema fails the check when it is missing, and when its tables are captured under the new name", async () => {
  await app("alter schema sale rename to former");
  expect(await problems()).toContainEqual(expect.stringContaining('the captured schema "sale" does not exist'));
  await app("alter schema public rename to kept; alter schema former rename to public; create schema sale");
  const found = await exposures();
  await app("drop schema public cascade; alter schema kept rename to public");
  expect(found).toEqual([
    expect.stringContaining("add public.sessions to"),
    expect.stringContaining("add public.users.hash to"),
  ]);
});

test.each([
  "alter table sale.sessions drop constraint sessions_pkey, add n int default 1",
  "drop table sale.sessions; create table sale.sessions as select 'a' as token",
  "alter table sale.sessions set schema away; alter table away.sessions set schema sale",
  'alter table sale.sessions rename to "SESSIONS"',
  "alter table sale.users drop hash; alter table sale.users add hash int default 1",
  "create unique index on sale.users (hash)",
  "create unique index on sale.users (lower(hash)); cluster sale.users using users_lower_idx",
])("`%s` is neither a problem nor a notice", async (migration) => {
  await migrate(migration);
  expect([await problems(), await notices()]).toEqual([[], []]);
});

test("entries that match nothing get a notice, and an entry for a partition fails the check", async () => {
  await migrate(
    `${partitioned("users", "hash text")}; create view sale.seen as select 1; create table sale."users.hash" ()`,
  );
  await exclude("sale.seen", "sale.users.hsah", "sale.part", ...usual);
  expect(await notices()).toContainEqual(
    expect.stringMatching(/no table or column matches sale.seen, sale.users.hsah in .*the schema.*no wildcards/),
  );
  expect(await exposures()).toEqual([expect.stringMatching(/^the excluded sale.part reaches .* of sale.users,/)]);
  await superuser(`call debezium.send_tables('sale."users.hash"')`);
});

test("an excluded table cannot be sent, and an excluded column is no surrogate key", async () => {
  await expect(superuser("call debezium.send_tables('sale.sessions')")).rejects.toThrow("does not have sale.sessions");
  const signal = JSON.stringify({ "data-collections": ["sale.users"], "surrogate-key": "hash" });
  await expect(superuser(`insert into debezium.signal values ('s', 'execute-snapshot', '${signal}')`)).rejects.toThrow(
    "debezium.exclude",
  );
});

test("the Job causes no gap for a new entry, and treats a table without its entry as newly captured", async () => {
  runJob([]);
  expect(await problems()).toEqual([expect.stringMatching(/^the existing rows of sale.sessions have not been sent/)]);
  expect(await notices()).toEqual([expect.stringMatching(/^copies of sale.users .* no longer excluded. Send/)]);
  await forget();
  await app("alter table sale.users add other text");
  expect(await superuser("select from debezium.route_change union all select from debezium.excluded_value")).toEqual(
    [],
  );

  runJob(usual);
  expect([await problems(), await notices(), await identityOf("sale.sessions")]).toEqual([[], [], "f"]);
  expect(await superuser("select pubname from pg_publication_tables where tablename = 'sessions'")).toEqual(["nx_cdc"]);
  await exclude();
  expect(await problems()).toContainEqual(expect.stringMatching(/captured again.* \(sale.sessions\)/));
});

test("replacing a column's entry by its table is neither a problem nor a notice", async () => {
  await exclude("sale.sessions", "sale.users");
  expect([await problems(), await notices()]).toEqual([[], []]);
});

test("a rename between adding the new entry and removing the old one leaves nothing to report", async () => {
  await exclude(...usual, "sale.users.digest");
  await migrate("alter table sale.users rename hash to digest");
  await exclude("sale.sessions", "sale.users.digest");
  expect([await problems(), await notices()]).toEqual([[], []]);
});

test("serializable migrations do not conflict over the exclusions", async () => {
  await app("begin isolation level serializable; alter table sale.users rename hash to digest");
  await other("begin isolation level serializable; alter table sale.sessions rename to logins");
  await app("alter table sale.users add n int; commit");
  await other("alter table sale.logins add n int; commit");
  expect(await exposures()).toHaveLength(2);
});

test("a restored dump still knows a renamed column, although its number has changed", async () => {
  await migrate(
    "alter table sale.users drop hash, add hash text, add last text; alter table sale.users rename hash to digest",
  );
  await superuser("select debezium.beat()");
  await superuser("create database moved");
  const { primary } = database.pair;
  expect(
    primary.run("env", "PGUSER=postgres", "sh", "-c", "pg_dump nx_seller_core | psql -q -o /dev/null moved").code,
  ).toBe(0);
  expect(primary.sql("select debezium.read_journal(true); select debezium.problems_of_exclusions()", "moved")).toMatch(
    /^\s*the excluded sale.users.hash .* add sale.users.digest to [^\n]*$/,
  );
});

test("the manual's query lists the captured columns whose names or tables suggest a secret", async () => {
  await migrate(`alter table sale.users add "resetToken" text, add session_key text, add key text, add code text;
    create table sale.mfa_device (data text, gone text); alter table sale.mfa_device drop gone;
    create table away.users (password text)`);
  const page = readFileSync(new URL("../../../docs/change-data-capture.md", import.meta.url), "utf8");
  const query = /```sql\n([^`]*debezium.is_excluded[^`]*)```/.exec(page)?.[1] ?? "the page has no such query";
  expect(await superuser(query)).toEqual([
    "sale.mfa_device.data",
    ...["code", "key", "resetToken", "session_key"].map((column) => `sale.users.${column}`),
  ]);
});

test("the upgrade from 0.8.0 keeps a renamed column, and finds a partition that has a topic", async () => {
  const entries = [...usual, "away.tokens"];
  await superuser("drop schema debezium cascade");
  runJob(entries, "b145a610");
  await migrate(`${outside("sale.part")}; alter table sale.users rename hash to digest`);
  await superuser("select debezium.beat()");
  await superuser("insert into debezium.exposed_topic values ('sale.earlier')");
  expect(await exposures()).toHaveLength(1);
  runJob(entries);
  expect(await notices()).toContainEqual(expect.stringContaining("could reach the topics of sale.earlier."));
  expect(await problems()).toEqual([
    expect.stringContaining("add sale.part to"),
    expect.stringContaining("add sale.users.digest to"),
  ]);
});

test.each(["b6976ecb", "fee28b79"])("the upgrade from %s can add entries", async (commit) => {
  await superuser("drop schema debezium cascade");
  runJob([], commit);
  await superuser("select debezium.beat()");
  runJob(usual);
  expect(await problems()).toEqual([]);
  await app("alter table sale.sessions rename to logins");
  expect(await problems()).toEqual([expect.stringContaining("add sale.logins to debezium.exclude")]);
});
