/** Whether the database assumes that excluded values have reached a topic, after their exposure has ended. */
import { expect, test } from "@jest/globals";
import { utimesSync } from "node:fs";
import { debezium } from "../../../components/settings/debezium.ts";
import { heartbeat } from "../../../components/stores/debezium/capture/pods.ts";
import { excludingDatabase, keyless, outside, partitioned, usual } from "./excluding.ts";

const { app, other, superuser, sessionOf, migrate, problems, follow, exclude, notices, exposures, leaked, forget } =
  excludingDatabase(27290);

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
const empty = "truncate sale.users";
const recreate = (type: string) => `drop table sale.users; create table sale.users (id int, hash ${type})`;
const rekey = "alter table sale.users add primary key (id)";

test.each([
  [`${retire}; ${touchOld}; ${replace}`, "sale.old"],
  [`${retire}; commit; begin; ${touchOld}; ${replace}`, "sale.old"],
  [`${retire}; ${touchOld}; drop schema sale cascade; create schema sale`, "sale.old"],
  [`${retire}; drop table if exists sale.none; ${touchOld}; drop schema sale cascade; create schema sale`, "sale.old"],
  [`${retire}; ${touchOld}; truncate sale.old; ${replace}`, "sale.old"],
  [`${rename}; ${write}; truncate sale.users; ${undo}`, "sale.users"],
  [`${empty}; ${rename}; ${write}; ${empty}; ${undo}`, "sale.users"],
  [`${empty}; ${write}; ${rename}; ${empty}; ${write}; ${undo}`, "sale.users"],
  [`${empty}; ${rename}; ${write}; ${empty}; commit; begin; ${undo}`, "sale.users"],
  [`${recreate("text")}; ${rename}; ${write}; ${empty}; ${undo}`, "sale.users"],
  [`${recreate('"char"')}; ${rename}; ${write}; ${empty}; ${undo}`, "sale.users"],
  [`${recreate("text")}; ${retire}; insert into sale.old values (2, 'b'); truncate sale.old; ${replace}`, "sale.old"],
  [`${recreate("text unique")}; ${write}; ${rekey}`, undefined],
  [`${empty}; commit; begin; alter table sale.users add n int; ${retire}; ${replace}`, undefined],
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

test("an old partition without a TOAST table is detached and dropped without a failure, although it was once rewritten", async () => {
  await migrate(`${partitioned("users", "hash varchar(9)")}; alter table sale.users add n serial`);
  await forget();
  const [file = ""] = await superuser(
    "select current_setting('data_directory') || '/' || pg_relation_filepath('sale.part')",
  );
  await superuser("checkpoint");
  utimesSync(file, 0, 0);
  await migrate("alter table sale.users detach partition sale.part; drop table sale.part");
  expect([await leaked(), await superuser("select name from debezium.exposed_topic")]).toEqual([
    undefined,
    ["sale.part"],
  ]);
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
