import { afterAll, expect, test } from "@jest/globals";
import type { Capture } from "../capture.ts";

interface Event {
  readonly op: string;
  readonly before: unknown;
  readonly after: unknown;
  readonly source: { readonly snapshot: unknown };
}

export function testNulls(capture: Capture): void {
  afterAll(() => capture.restart());

  test.each(["none", "value", "key-and-value"])(
    "NULL stays null in changes and in every snapshot, with jsonSchemas %s",
    async (jsonSchemas) => {
      await capture.write(`
      create table sale.orders (id int primary key, vat numeric(5,2) default 10, source text default 'web', paid_at timestamptz default now());
      alter table sale.orders replica identity full;
      insert into sale.orders values (1, null, null, null)`);
      await capture.connector.stop();
      capture.emptyCopy("sale.orders");
      await capture.connector.dropPosition();
      await capture.restart({ jsonSchemas });
      for (const type of ["incremental", "blocking"]) {
        const signal = { type, "data-collections": ["sale.orders"] };
        await capture.column("insert into debezium.signal values (gen_random_uuid(), 'execute-snapshot', $1)", signal);
        await capture.settle();
      }
      await capture.write(`update sale.orders set vat = null; delete from sale.orders;
      insert into sale.orders values (1, null, null, null); truncate sale.orders`);

      const messages = capture.messages("sale.orders");
      const events = messages.flatMap(({ value }) => {
        if (value === null) return [];
        return jsonSchemas === "none"
          ? (JSON.parse(value) as Event)
          : (JSON.parse(value) as { payload: Event }).payload;
      });
      const row = { id: 1, vat: null, source: null, paid_at: null };
      const inSnapshot = expect.stringMatching(/^(true|first|last)/);
      expect(events.map(({ op, source, before, after }) => [op, source.snapshot, before, after])).toEqual([
        ["r", inSnapshot, null, row],
        ["r", "incremental", null, row],
        ["r", inSnapshot, null, row],
        ["u", "false", row, row],
        ["d", "false", row, null],
        ["c", "false", null, row],
        ["t", "false", null, null],
      ]);
      expect(messages.filter(({ value }) => value === null)).toHaveLength(1);
      expect(messages.flatMap(({ headers }) => headers)).not.toContain("nulls");
      expect(messages[0]?.key).toMatch(jsonSchemas === "key-and-value" ? /"payload":\{"id":1\}\}$/ : /^\{"id":1\}$/);
    },
  );

  test("the printed consumer keeps each row once across changes of jsonSchemas, also with keys beyond 2^53", async () => {
    await capture.write(`create table sale.orders (schema text, payload bigint, n int, primary key (schema, payload));
      insert into sale.orders select '},"payload":', 9007199254740992 + n, n from generate_series(0, 4) n`);
    for (const jsonSchemas of ["none", "key-and-value"]) {
      await capture.restart({ jsonSchemas });
      await capture.write("delete from sale.orders where n = 4; update sale.orders set n = n + 1");
      const { copy, database } = await capture.compare("sale.orders");
      expect(copy).toEqual(database);
    }
  });

  test("a message key still has the default in place of NULL, so that it stays in its partition", async () => {
    await capture.restart();
    await capture.write("create table sale.codes (code int unique default 7)");
    await capture.write("insert into sale.codes values (null)");
    expect(capture.messages("sale.codes")).toMatchObject([{ key: '{"code":7}' }]);
    expect(capture.copyOf("sale.codes")).toEqual([{ code: null }]);
  });
}
