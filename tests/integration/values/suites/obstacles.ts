/** Each refusal is proven: the same statements run without the layer's triggers, and the connector stops. */
import { expect, test } from "@jest/globals";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { statusOf } from "../../scripts/connect-worker.ts";
import * as pod from "../../scripts/debezium-pod.ts";
import type { Capture } from "../capture.ts";

const table = "sale.order_item";
const created = (columns: string) => `create table ${table} (id int primary key, ${columns})`;
const withEnum = `create type sale.method as enum ('card'); ${created("method sale.method not null default 'card'")}`;

/** `last` completes the obstacle in the versions of `stops`, and `fix` follows the advice. */
const obstacles = [
  {
    name: "an enum with the name of a table",
    stops: ["3.0"],
    first: "create table public.method (id int primary key)",
    last: withEnum,
    fix: "alter type sale.method rename to payment_method",
  },
  {
    name: "a view with the name of an enum",
    stops: ["3.0"],
    first: withEnum,
    last: "create view public.method as select 1",
    fix: "drop view public.method",
  },
  {
    name: "a table whose name matches another's `_`",
    stops: ["3.0"],
    first: created("n int"),
    last: "create table sale.ordersitem (id int primary key)",
    fix: "alter table sale.ordersitem rename to other",
  },
  {
    name: "a `_` that matches the name of a view",
    stops: ["3.0"],
    first: "create view sale.ordersitem as select 1 as id",
    last: created("n int"),
    fix: "drop view sale.ordersitem",
  },
  {
    name: "a domain over an enum",
    stops: ["3.0"],
    first: withEnum,
    last: "create domain sale.order_item_method as sale.method",
    fix: "drop domain sale.order_item_method",
  },
  {
    name: "a required array of whole seconds",
    stops: ["3.0"],
    first: created("opens time(0)[] default '{08:00}'"),
    last: `alter table ${table} alter opens set not null`,
    fix: `alter table ${table} alter opens type text[], alter opens drop not null`,
  },
  {
    name: "a required array of bits",
    stops: ["3.0", "3.8"],
    first: created("n int"),
    last: `alter table ${table} add flags bit(3)[] not null default '{101}'`,
    fix: `alter table ${table} alter flags type text[], alter flags drop not null`,
  },
  {
    name: "a column that differs only by case",
    stops: ["3.0", "3.8"],
    first: created('"orderId" int'),
    last: `alter table ${table} add column if not exists orderId int`,
    fix: `alter table ${table} drop orderid`,
  },
];

export function testObstacles(capture: Capture): void {
  const run = (statements: string) => capture.application.query(statements);
  /** As in a release without the rules. */
  const unchecked = (statements: string) =>
    capture.superuser.query(`set local event_triggers = off; set local role nx_seller_operator; ${statements}`);
  const followStatus = async () => {
    for (const line of [...(await capture.problems()), ...(await capture.notices())])
      await capture.follow(line, [table]);
    await capture.settle();
  };
  const expectEqualCopy = async () => {
    const { copy, database } = await capture.compare(table);
    expect(copy).toEqual(database);
  };

  for (const { name, stops, first, last, fix } of obstacles) {
    if (!stops.includes(capture.version)) {
      test(`${name} is accepted, and does no harm`, async () => {
        await capture.connector.stop();
        await run(`${first}; ${last}`);
        await run(`insert into ${table} values (1)`);
        await capture.restart();
        await expectEqualCopy();
        expect([...capture.warnings, ...(await capture.problems()), ...(await capture.notices())]).toEqual([]);
        await run(fix);
      });
      continue;
    }
    test(`${name} is refused; where it exists, it stops capture, and status has the way out`, async () => {
      await capture.connector.stop();
      await run(first);
      await expect(run(last)).rejects.toThrow(/would stop for all tables: .*sale\.order_item/);

      await unchecked(last);
      capture.prepare();
      await run(`alter table ${table} add unrelated int; insert into ${table} values (1)`);
      await expect(capture.restart()).rejects.toThrow("Capture has stopped");
      const problem = (await capture.problems()).find((line) => line.includes("That stops capture"));
      expect(problem).toContain(table);

      await run(fix);
      if (problem?.includes("Drop the position")) await capture.connector.dropPosition();
      await capture.restart();
      await followStatus();
      await capture.write(`insert into ${table} values (2)`);
      await expectEqualCopy();
      expect(await capture.problems()).toEqual([]);
    });
  }

  test("a new type right after a write does not stop Debezium", async () => {
    await capture.writeAhead(`${created("price text")}; insert into ${table} values (1, '25 VND');
      alter table ${table} alter price type int using left(price, 2)::int`);
    expect(capture.warnings).toEqual([]);
    await capture.restart();
    await followStatus();
    await expectEqualCopy();
  });

  test("a shared topic is reported first, because a newer Debezium would not cure it", async () => {
    await run(created("n int"));
    await expect(run('create table sale."order item" (id int)')).rejects.toThrow("share a topic");
  });

  test("similar names that Debezium tells apart get no warning", async () => {
    await capture.write(`create type public.method as enum ('cash'); ${withEnum};
      create table sale.ordersitem (number int primary key); create table payment.ordersitem (id int primary key);
      create table sale.order_items (id int primary key); insert into ${table} values (1)`);
    await expectEqualCopy();
    expect([...capture.warnings, ...(await capture.problems()), ...(await capture.notices())]).toEqual([]);
  });

  test("with a tag that has no version, a statement gets only a warning, and status goes by the running version", async () => {
    capture.prepare("");
    await run(`${created("n int")}; create table sale.ordersitem (id int primary key)`);
    expect(capture.warnings).toEqual([expect.stringMatching(/can stop .* Rename sale.ordersitem/)]);
    expect(await capture.problems()).toHaveLength(capture.version === "3.0" ? 1 : 0);
    capture.prepare();
  });

  const carriesNullLabels = capture.version === "3.8";
  if (carriesNullLabels) {
    test("NULL in an array of an enum arrives", async () => {
      await capture.write(`create type sale.method as enum ('card'); ${created("methods sale.method[] not null")}`);
      await capture.write(`insert into ${table} values (1, '{card,NULL}')`);
      expect(capture.copyOf(table)).toEqual([{ id: 1, methods: ["card", null] }]);
    });
  }

  test.each([
    ...(carriesNullLabels
      ? []
      : [["NULL in an array of an enum", {}, "sale.method[] not null", "'{card,NULL}'"] as const]),
    ["NaN under numericFormat precise", { numericFormat: "precise" }, "numeric(9,2) not null default 0", "'NaN'"],
    ["a large array from before the upgrade", {}, "real[] storage external not null", "array_fill(1, '{3000}')"],
  ])("when %s stops capture, the worker's check names the table and the way out", async (_, settings, type, value) => {
    await capture.restart(settings);
    await capture.connector.takeLog("columns.log");
    await unchecked(`create type sale.method as enum ('card'); ${created(`"theValue" ${type}`)}`);
    // In one transaction, Debezium could read the row before the table is visible, and would take the column for a nullable one.
    await unchecked(`insert into ${table} values (1, ${value}); update ${table} set id = id`);
    // Debezium 3.8 can convert that array.
    if (capture.version === "3.8" && value.includes("NULL")) {
      await capture.settle();
      return expectEqualCopy();
    }
    await expect(capture.settle()).rejects.toThrow("Capture has stopped");

    writeFileSync(path.join(pod.folder, "columns.log"), await capture.connector.takeLog("columns.log"));
    pod.worker.answer(pod.status, [200, statusOf("RUNNING", { state: "FAILED", trace: capture.connector.failure })]);
    const { code, output } = await pod.run("check.sh");
    expect([code, output]).toEqual([1, expect.stringContaining(`the column theValue of table ${table}.`)]);

    await run(/alter table .* drop not null/.exec(output)?.[0] ?? "");
    await capture.restart(settings);
    expect(capture.copyOf(table)).toEqual([{ id: 1, theValue: null }]);
  });

  test("when a unique index with a cast stops capture, the worker's check names the table and the way out", async () => {
    await capture.write("create table sale.casts (id int not null); create unique index on sale.casts ((id::text))");
    await expect(capture.restart()).rejects.toThrow("Capture has stopped");
    pod.worker.answer(pod.status, [200, statusOf("RUNNING", { state: "FAILED", trace: capture.connector.failure })]);
    const { code, output } = await pod.run("check.sh");
    expect([code, output]).toEqual([1, expect.stringMatching(/Add a primary key.*sale\.casts/)]);

    await capture.application.query("alter table sale.casts add primary key (id); insert into sale.casts values (1)");
    await capture.restart();
    expect(capture.copyOf("sale.casts")).toEqual([{ id: 1 }]);
  });

  test("an enum without labels fails `status` only if it stops a start, and a label lets Debezium continue", async () => {
    const isOld = capture.version === "3.0";
    await capture.application.query("create type sale.empty as enum ()");
    expect(await capture.problems()).toEqual(isOld ? [expect.stringContaining("sale.empty has no labels")] : []);
    expect(await capture.restart().catch(String)).toEqual(isOld ? expect.stringContaining("has stopped") : undefined);
    await capture.application.query("alter type sale.empty add value 'one'");
    if (isOld) await capture.restart();
    expect(await capture.problems()).toEqual([]);
  });
}
