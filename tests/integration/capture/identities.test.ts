/** Capture never makes an update or delete fail, and sets `replica identity full` only while a table needs it. */
import { expect, test } from "@jest/globals";
import { capturedDatabase } from "./database.ts";

const { app, other, superuser, migrate, problems, follow, identityOf, database } = capturedDatabase(26020);
const write = (table = "sale.t") =>
  app(`insert into ${table} (n) values (1); update ${table} set n = 2; delete from ${table} returning n`);
const indexed = `create table sale.t (n int not null); create unique index t_n on sale.t (n);
                 alter table sale.t replica identity using index t_n`;

test.each(
  Object.entries({
    "its partition is in a schema that is not captured": `create table sale.t (n int) partition by list (n);
      create table away.part partition of sale.t default`,
    "it is moved in with partitions two levels down": `create table away.t (n int) partition by list (n);
      create table away.half partition of away.t default partition by list (n);
      create table away.part partition of away.half default; alter table away.t set schema sale`,
    "a partition from another schema is attached": `create table sale.t (n int) partition by list (n);
      create table away.part (n int); alter table sale.t attach partition away.part default`,
    "it is partitioned and loses its key": `create table sale.t (n int primary key) partition by list (n);
      create table sale.part partition of sale.t default; alter table sale.t drop constraint t_pkey`,
    "the index of its identity is dropped": `${indexed}; drop index sale.t_n`,
    "that index is dropped concurrently": `${indexed}; drop index concurrently sale.t_n`,
    "that index is dropped while a deferred constraint is pending": `${indexed}; create table away.p (id int primary key);
      alter table sale.t add p int references away.p deferrable initially deferred, add unique (n);
      begin; insert into sale.t values (0); delete from sale.t; drop index sale.t_n; commit`,
    "the application publishes some of its columns": `${indexed}; alter table sale.t add id serial primary key;
      create publication some_columns for table sale.t (id, n)`,
    "its identity is nothing": "create table sale.t (n int primary key); alter table sale.t replica identity nothing",
    "its key goes with a dropped type": `create domain away.id int; create table sale.t (id away.id primary key, n int);
      drop domain away.id cascade`,
    "its key goes with a column of its parent": `create table away.parent (id int, n int);
      create table sale.t (primary key (id)) inherits (away.parent); alter table away.parent drop id`,
    "it is made logged": "create unlogged table sale.t (n int); alter table sale.t set logged",
    "it is created together with its schema": "drop schema sale; create schema sale create table t (n int)",
  }),
)("a table accepts updates and deletes when %s", async (_, statements) => {
  await migrate(statements);
  expect(await write()).toEqual(["2"]);
  expect(await problems()).toEqual([]);
});

test("what a superuser loads in replica mode belongs to the application, and accepts updates", async () => {
  await superuser(`set session_replication_role = replica; create table sale.t (n int);
                   create aggregate sale.rows(*) (stype = bigint, initcond = 0, sfunc = int8inc)`);
  expect(await write()).toEqual(["2"]);
  await app("drop aggregate sale.rows(*)");
});

const addKey = "alter table only sale.t add primary key (n)";

test("a table goes back to the default when it gets its key", async () => {
  await app(`create table sale.t (n int); create table away.t (n int); alter table away.t replica identity full;
             -- alter table sale.t replica identity full;
             ${addKey}`);
  expect(await identityOf("sale.t")).toBe("d");
});

test("so do a partitioned table and its partition, in the order of a dump", async () => {
  await migrate(`create table sale.t (n int not null) partition by list (n); create table sale.part (n int not null);
    alter table only sale.t attach partition sale.part default; ${addKey}; alter table only sale.part add primary key (n);
    alter index sale.t_pkey attach partition sale.part_pkey`);
  expect([await identityOf("sale.t"), await identityOf("sale.part")]).toEqual(["d", "d"]);
});

test.each([
  "ALTER TABLE ONLY sale.t REPLICA IDENTITY FULL",
  'set search_path = sale; alter table if exists "t" add note text, /* for audits */ replica\nidentity full',
  "do $$ begin execute format('alter table %s replica identity %s', 'sale.t', 'full'); end $$",
])("the application's own full stays, although the layer had set it first: %s", async (statement) => {
  for (const each of ["create table sale.t (n int)", statement, addKey]) await app(each);
  expect(await identityOf("sale.t")).toBe("f");
});

test("a table is full for as long as it has a type without a placeholder", async () => {
  await migrate(`create table sale.t (n int, tags text[], samples real[]); ${addKey}`);
  expect(await identityOf("sale.t")).toBe("f");
  await app("alter table sale.t drop samples");
  expect(await identityOf("sale.t")).toBe("d");
});

test("partitions follow the identity of their table", async () => {
  await migrate(`create table sale.t (n int primary key) partition by list (n); create table away.a partition of sale.t default;
    alter table sale.t replica identity full; create table sale.b partition of sale.t for values in (1)`);
  expect([await identityOf("away.a"), await identityOf("sale.b")]).toEqual(["f", "f"]);
  await app("alter table sale.t replica identity default");
  expect([await identityOf("away.a"), await identityOf("sale.b")]).toEqual(["d", "d"]);
});

test("the application's own publication with a column list keeps its updates, and the table is reported", async () => {
  await migrate("create table sale.t (n int primary key, samples real[]); create publication own for table sale.t (n)");
  expect(await write()).toEqual(["2"]);
  expect(await problems()).toEqual([expect.stringMatching(/^events of sale.t can lack values .* column list/)]);
  await app("drop publication own");
  expect([await identityOf("sale.t"), await problems()]).toEqual(["f", []]);
});

test("a table that the Job cannot lock does not fail it, and is reported with a fix", async () => {
  await app("create table sale.t (n int); create table sale.u (n int primary key, samples real[])");
  await superuser(`set local event_triggers = off; alter table sale.t replica identity default;
                   alter table sale.u replica identity default`);
  await other("begin; table sale.t; table sale.u");
  database.prepareCapture();
  await other("commit");
  const found = await problems();
  expect(found).toEqual([
    expect.stringMatching(/^PostgreSQL refuses to update or delete rows of sale.t,/),
    expect.stringMatching(/^events of sale.u can lack values/),
  ]);
  for (const problem of found) await follow(problem);
  expect([await write(), await problems()]).toEqual([["2"], []]);
});
