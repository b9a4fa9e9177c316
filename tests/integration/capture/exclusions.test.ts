/** What the database reports about the setting `debezium.exclude`. values/suites/exclusions.ts has the real connector. */
import { beforeEach, expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import { debezium } from "../../../components/settings/debezium.ts";
import { heartbeat } from "../../../components/stores/debezium/capture/pods.ts";
import { eventually } from "../../support/eventually.ts";
import { capturedDatabase } from "./database.ts";

const { database, app, other, superuser, sessionOf, migrate, problems, follow, identityOf } = capturedDatabase(27260);
const usual = ["sale.Sessions", "sale.users.hash"];
const tables = `create table sale.sessions (token text primary key, scores real[]); insert into sale.sessions values ('a');
  create table sale.users (id int primary key, hash text, note text); insert into sale.users values (1, 'a')`;
const partitioned = (name: string, columns: string) => `drop table sale.${name} cascade;
  create table sale.${name} (id int, ${columns}) partition by list (id);
  create table sale.part partition of sale.${name} default; insert into sale.part values (1, 'a')`;

const keyless = "alter table sale.users drop constraint users_pkey";

const runJob = (entries: readonly string[], commit?: string) =>
  database.prepareCapture(undefined, commit, `EXCLUDED=${JSON.stringify(entries)}`);
/** The two steps of the init Job that concern the entries, which are much faster than the whole Job. */
const exclude = (...entries: readonly string[]) =>
  superuser(`call debezium.set_exclusions($$${JSON.stringify(entries)}$$); select debezium.read_journal(true)`);
const notices = () => superuser("select * from debezium.notices()");
const exposures = async () => (await problems()).filter((line) => line.startsWith("the excluded"));
/** The topics for which `status` fails after their exposure has ended. */
const leaked = async () => /(?<=^the topics of ).*(?= must be assumed)/m.exec((await problems()).join("\n"))?.[0];
const forget = () =>
  superuser(`select debezium.beat(); delete from debezium.request; delete from debezium.notice;
             delete from debezium.lost_slot; delete from debezium.exposed_topic; update debezium.declaration set unfiltered = '{}'`);

beforeEach(async () => {
  await exclude(...usual);
  await migrate(tables);
  await forget();
});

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

const outside = (partition: string) => `create table away.tokens (id int, hash text) partition by list (id);
  create table ${partition} partition of away.tokens default`;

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

const shadow = "create table sale.shadow (like sale.users)";
const fill = "insert into sale.shadow values (2, 'b')";
const attach = "alter table sale.users attach partition sale.shadow for values in (2)";
const addHash = "alter table sale.users add hash text";
const swap = "drop table sale.users; alter table sale.shadow rename to users";

test.each([
  ["is attached", [], `${shadow}; ${fill}`, attach, true],
  ["is swapped in", [], `${shadow}; ${fill}`, swap, true],
  [
    "is swapped in later",
    [],
    `${shadow}; ${fill}; alter table sale.shadow set schema away`,
    "drop table sale.users; alter table away.shadow rename to users; alter table away.users set schema sale",
    true,
  ],
  ["is attached while it is empty", [], shadow, attach, false],
  ["was excluded first", ["sale.shadow"], `${shadow}; ${fill}`, swap, false],
  ["had its column excluded first", ["sale.shadow.hash"], `${shadow}; ${fill}`, swap, false],
  ["gets the column later", [], "create table sale.shadow as select 1 as id", `${swap}; ${addHash}`, false],
])(
  "the check fails for the former topic of a table that %s only if it got values",
  async (_, more, before, migration, isNamed) => {
    await exclude(...usual, ...more);
    await migrate(`${partitioned("users", "hash text")}; ${before}`);
    await forget();
    await migrate(migration);
    expect(await leaked()).toBe(isNamed ? "sale.shadow" : undefined);
    await forget();
    await app("alter table sale.users add later int");
    expect(await superuser("table debezium.exposed_topic")).toEqual([]);
  },
);

const copyColumn =
  "alter table sale.users add copy text; update sale.users set copy = hash; alter table sale.users drop hash";
const swapColumn = `${copyColumn}; alter table sale.users rename copy to hash`;
const [rename, undo] = ["alter table sale.users rename hash to h", "alter table sale.users rename h to hash"];
const write = "insert into sale.users values (2, 'b')";
const detach = `${partitioned("users", "hash text")}; alter table sale.users detach partition sale.part`;

test.each([
  [`${rename}; ${write}; ${undo}`, "sale.users"],
  [`begin; ${rename}; ${write}; ${undo}; commit`, "sale.users"],
  [
    `begin; ${rename}; ${addHash}; update sale.users set hash = md5(h); alter table sale.users drop h; commit`,
    "sale.users",
  ],
  [`${rename}; ${write}; truncate sale.users; ${undo}`, "sale.users"],
  [`${detach}; insert into sale.part values (2, 'b'); drop table sale.part`, "sale.part"],
  [swapColumn, "sale.users"],
])("`%s` fails the check until a person dismisses it, although nobody saw the exposure", async (migration, topic) => {
  await migrate(migration);
  await superuser("select debezium.beat()");
  expect([await exposures(), await leaked()]).toEqual([[], topic]);
  await follow((await problems()).find((line) => line.includes("must be assumed")));
  await superuser("select debezium.read_journal(true)");
  expect(await leaked()).toBeUndefined();
});

test("another session's write counts before PostgreSQL's statistics have it", async () => {
  await app(rename);
  await other(write);
  await app(undo);
  expect(await leaked()).toBe("sale.users");
});

test.each([
  [`${detach}; drop table sale.part`, "sale.part"],
  [
    `${partitioned("users", "hash text")}; begin; alter table sale.users detach partition sale.part; alter table sale.users attach partition sale.part default; commit`,
    "sale.part",
  ],
  [
    `create unique index on sale.users (hash); begin; ${keyless}; alter table sale.users add primary key (id); commit`,
    "sale.users",
  ],
  [`truncate sale.users; ${rename}; ${undo}`, "sale.users"],
])("`%s` writes no row during its exposure, and gives only a notice", async (migration, topic) => {
  for (const statement of migration.split(";")) {
    await app(statement);
    await superuser("select debezium.beat()");
  }
  expect([await exposures(), await leaked()]).toEqual([[], undefined]);
  await follow((await notices()).find((line) => line.includes(`could reach the topics of ${topic}.`)));
  expect(await superuser("table debezium.exposed_topic")).toEqual([]);
});

const touch = "update sale.users set note = 'n'";
const retire = "alter table sale.users rename to old";
const touchOld = "update sale.old set note = 'n'";
const replace = "create table sale.users as table sale.old; drop table sale.old";
const rekey = "alter table sale.users add primary key (id)";

test.each([
  [`${retire}; ${touchOld}; ${replace}`, "sale.old"],
  [`${retire}; commit; begin; ${touchOld}; ${replace}`, "sale.old"],
  [`${retire}; ${touchOld}; drop schema sale cascade; create schema sale`, "sale.old"],
  [`${retire}; drop table if exists sale.none; ${touchOld}; drop schema sale cascade; create schema sale`, "sale.old"],
  [`${retire}; ${touchOld}; truncate sale.old; ${replace}`, "sale.old"],
  [`${rename}; ${write}; truncate sale.users; ${undo}`, "sale.users"],
  [`${touch}; ${retire}; ${replace}`, undefined],
  [`${keyless}; ${touch}; ${rekey}`, undefined],
  [`${keyless}; alter table sale.users alter id type bigint; ${rekey}`, undefined],
  [`${keyless}; ${touch}; commit; begin; ${rekey}`, "sale.users"],
  [`${keyless}; ${rename}; ${touch}; ${undo}; ${rekey}`, "sale.users"],
  [`${rename}; ${addHash}; alter table sale.users drop h`, undefined],
  [`${rename}; commit; begin; ${addHash}; alter table sale.users drop h`, "sale.users"],
])("after `begin; %s; commit`, the topic that must be assumed to hold values is %s", async (migration, topic) => {
  await app("create unique index on sale.users (hash)");
  await migrate(`begin; ${migration}; commit`);
  expect([await exposures(), await leaked()]).toEqual([[], topic]);
});

test("two transactions in one query, which have the same time, are told apart", async () => {
  await app("create unique index on sale.users (hash)");
  await app(`begin; ${keyless}; ${touch}; commit; begin; ${rekey}; commit`);
  expect([await exposures(), await leaked()]).toEqual([[], "sale.users"]);
});

test("an empty table that is attached during a gap of all tables exposes nothing", async () => {
  await migrate(`${partitioned("users", "hash text")}; ${shadow}`);
  await forget();
  await superuser("select debezium.note_gap('a test')");
  await app(attach);
  expect(await leaked()).toBeUndefined();
});

test("a table that had no pages and no counted write under its former name can still use that name's topic", async () => {
  await migrate(`drop table sale.sessions; begin; create table sale.tokens (token text primary key);
    insert into sale.tokens values ('a'); truncate sale.tokens; commit`);
  const connector = sessionOf("cdc_user");
  await connector(heartbeat(debezium.parse({ exclude: usual })));
  await migrate("alter table sale.tokens rename to sessions; insert into sale.sessions values ('b')");
  await connector(heartbeat(debezium.parse({ exclude: usual })));
  expect(await superuser("select name from debezium.exposed_topic where has_values")).toEqual(["sale.tokens"]);
});

test.each([
  ["was excluded first", ["sale.users.copy"], swapColumn],
  ["has no rows", [], `truncate sale.users; ${swapColumn}`],
])("a column that gets an excluded name exposes nothing if it %s", async (_, more, migration) => {
  await exclude(...usual, ...more);
  await migrate(migration);
  expect([await problems(), await superuser("table debezium.exposed_topic")]).toEqual([[], []]);
});

test.each(["sale.orders", "sale.orders.note"])(
  "the new entry %s for a table that was once renamed is no failure",
  async (entry) => {
    await migrate("create table sale.carts as select 'a' as note; alter table sale.carts rename to orders");
    const connector = sessionOf("cdc_user");
    await connector(heartbeat(debezium.parse({ exclude: usual })));
    await forget();
    await exclude(...usual, entry);
    await connector(heartbeat(debezium.parse({ exclude: usual })));
    expect(await superuser("select name from debezium.exposed_topic where not has_values")).toEqual(["sale.carts"]);
  },
);

test.each([
  ["sale.tokens", "the excluded sale.tokens can still reach Kafka in the topic of sale.part,"],
  ["sale.tokens.hash", "the topics of sale.part must be assumed"],
])("a partition with a topic of its own fails the check when a rename puts it under %s", async (entry, expected) => {
  await exclude(...usual, entry);
  await migrate(`${outside("sale.part")}; insert into away.tokens values (1, 'a')`);
  expect(await problems()).toEqual([]);
  await app("alter table sale.part rename to tokens");
  expect(await problems()).toEqual([expect.stringContaining(expected)]);
  // The heartbeat forgets the name after it has restarted the task.
  await superuser("delete from debezium.former_name");
  expect(await leaked()).toBe("sale.part");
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
