/** Checks the lists in capture/in-statement/types.sql against what the connector does. */
import { expect, test } from "@jest/globals";
import { names, type Capture } from "../capture.ts";

/** Types by a value that they accept. Each is also tried in an array. */
const samples = {
  "1": "int2 int4 int8 float4 float8 numeric numeric(9,2) bool text varchar(9) char(2) name citext ltree bytea json jsonb xml sale.amount",
  "15000000": "money xid8",
  a: "sale.state tsquery",
  "{a}": "sale.tags",
  "(1)": "sale.composite",
  "[1,2]": "vector halfvec int4range int8range numrange",
  "{[1,2]}": "int4multirange",
  "2026-01-31 01:02:03.123456": "date time time(0) timestamp timestamp(3) timestamptz timestamptz(3)",
  "1 day 2.5 s": "interval",
  "10.0.0.0/8": "inet cidr",
  "08:00:2b:01:02:03": "macaddr macaddr8",
  "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11": "uuid",
};
const largeValues = [
  ...["text", "citext", "xml", "bytea", "json", "numeric"].map((type) => ({
    type,
    value: `repeat('1', 9000)::${type}`,
  })),
  ...["vector", "halfvec", "sale.tags"].map((type) => ({ type, value: `array_fill(1, '{3000}')::${type}` })),
  ...Object.entries(samples).flatMap(([value, types]) =>
    types.split(" ").map((type) => ({ type: `${type}[]`, value: `array_fill('${value}'::${type}, '{2100}')` })),
  ),
];
const columns = [
  ...Object.entries(samples).flatMap(([value, types]) =>
    types.split(" ").map((type) => ({ type, value: `'${value}'` })),
  ),
  ...largeValues.map(({ type, value }) => ({ type: `${type} storage external`, value })),
  { type: "int[][]", value: "'{{1},{2}}'" },
  { type: "int generated always as (n) stored", value: "default" },
  { type: 'sale."Kind"', value: "'a'" },
  { type: 'public."Sort"', value: "'a'" },
  { type: 'public."Tag"[]', value: "'{a}'" },
  // information_schema has a view of this name.
  { type: "public.attributes", value: "'a'" },
].map((column, index) => ({ ...column, table: `sale.typed${index}` }));

export function testTypes(capture: Capture): void {
  test("the notice lists exactly the columns that arrive wrong, and large values survive updates of other columns", async () => {
    await capture.application.query(
      "create domain sale.amount as numeric(9,2); create domain sale.tags as text[]; create type sale.composite as (n int)",
    );
    for (const type of ["sale.state", 'sale."Kind"', 'public."Sort"', 'public."Tag"', "public.attributes"])
      await capture.application.query(`create type ${type} as enum ('a')`);
    for (const { table, type, value } of columns) {
      await capture.application.query(`create table ${table} (id int primary key, n int, value ${type})`);
      // In the same transaction, the layer would send the row again, which hides what the changes have carried.
      await capture.application.query(`insert into ${table} values (1, 1, ${value}); update ${table} set n = 2`);
    }
    const wrong = new Set<string>();
    for (const statement of ["select", "call debezium.send_tables()"]) {
      await capture.column(statement);
      await capture.settle();
      for (const { table, type } of columns) {
        const { copy, database } = await capture.compare(table);
        if (copy.join() !== database.join()) wrong.add(type);
      }
    }
    const typesOf = async (query: string) => {
      const tables = await capture.column(query);
      return columns.filter(({ table }) => tables.includes(table)).map(({ type }) => type);
    };
    expect(new Set(await typesOf("select table_id from debezium.not_carried()"))).toEqual(wrong);
    expect(await capture.notices()).toHaveLength(1);
    expect(await capture.problems()).toEqual([]);
    const widened = await typesOf("select oid::regclass from pg_class where relreplident = 'f'");
    expect(widened.filter((type) => /^(text|varchar|json|bytea|int[48]\b|date|uuid|interval)/.test(type))).toEqual([]);
  });

  test("floating-point numbers keep their digits in a database that rounds its output", async () => {
    await capture.column("alter database nx_seller_core set extra_float_digits = -10");
    await capture.restart();
    await capture.write("create table sale.sums (id int primary key, total float8)");
    await capture.write("insert into sale.sums values (1, 0.1::float8 + 0.2)");
    await capture.column("alter database nx_seller_core reset extra_float_digits");
    expect(capture.copyOf("sale.sums")).toEqual([{ id: 1, total: 0.1 + 0.2 }]);
  });

  test("a required array or vector survives updates, also in a partition", async () => {
    const numbers = "array(select round(sin(n)::numeric, 4) from generate_series(1, 1536) n)";
    await capture.write(`create table sale.plain (id int primary key, n int, value real[] not null);
      create table sale.parted (id int primary key, n int, value vector(1536) not null) partition by list (id);
      create table sale.chosen (id int primary key, n int, value real[]) partition by list (id);
      alter table sale.chosen replica identity full;
      create table sale.parted_rest partition of sale.parted default; create table sale.chosen_rest partition of sale.chosen default`);
    for (const table of ["sale.plain", "sale.parted", "sale.chosen"]) {
      await capture.write(`insert into ${table} select id, 5, ${numbers} from generate_series(1, 2) id;
        update ${table} set n = 4; delete from ${table} where id = 2`);
      const { copy, database } = await capture.compare(table);
      expect(copy).toEqual(database);
    }
    expect(await capture.notices()).toEqual([]);
  });

  test("the notice names the tables whose keys give a wrong copy, and no tsvector", async () => {
    await capture.write(`create table sale.included (id int, total int not null, primary key (id) include (total));
      create table sale.deferred (id int primary key deferrable);
      create table sale.computed (n int, derived int generated always as (n) stored primary key);
      create table sale.words (id int primary key, derived tsvector generated always as (to_tsvector('simple', id::text)) stored)`);
    await capture.write(`
      insert into sale.included values (1, 10), (2, 20); update sale.included set total = 11; delete from sale.included where id = 2;
      insert into sale.deferred values (1), (2); update sale.deferred set id = id + 1;
      insert into sale.computed values (1), (2); insert into sale.words values (1)`);
    const [notice = ""] = await capture.notices();
    for (const table of ["sale.included", "sale.deferred", "sale.computed", "sale.words"]) {
      const { copy, database } = await capture.compare(table, ["derived"]);
      expect([table, names(notice, table)]).toEqual([table, copy.join() !== database.join()]);
    }
  });
}
