/** A snapshot that meets a migration or a restart does not hold up the events of other tables, and still sends every row. */
import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { eventually } from "../../../support/eventually.ts";
import type { Capture } from "../capture.ts";
import { atGate, atWatermark, gate, watermarks } from "../gate.ts";

const patience = { timeout: 60, interval: 0.1 };
/** The table has two chunks. Debezium's query for the columns needs a lock on a table only if a column has a default. */
const create = (table: string) => `create table ${table} (id serial primary key, spare int)`;
const fill = (table: string) => `insert into ${table} select generate_series(1, 1100)`;

export function testInterruptions(capture: Capture): void {
  /** This process changes when the task restarts. */
  const sender = () => capture.column<number>("select active_pid from pg_replication_slots");
  const reads = (table: string) => capture.messages(table).filter(({ value }) => value?.includes('"op":"r"'));
  const sentRows = (table: string) => new Set(reads(table).map(({ key }) => key)).size;
  const untilFound = (query: string) => eventually(async () => (await capture.column(query)).length > 0, patience);
  async function createAndFill(): Promise<void> {
    await capture.write(`${create("sale.t")}; ${create("sale.u")}`);
    await capture.write(`${fill("sale.t")}; ${fill("sale.u")}`);
  }

  /**
   * Requests a repair directly. The layer requests one for a table that is created and filled in one transaction, but Debezium then
   * sometimes misses the key, and the repair restarts the task. races.ts tests that case.
   */
  async function repair(): Promise<void> {
    await createAndFill();
    await capture.column(`insert into debezium.request (table_id, is_held, is_repair)
      values ('sale.t'::regclass, false, true), ('sale.u'::regclass, false, true)`);
  }

  /** Inserts a row and waits for its event, but not for the end of any snapshot. */
  async function sendOrder(id: number): Promise<void> {
    await capture.column("insert into sale.orders values ($1)", id);
    await eventually(async () => {
      await capture.connector.read();
      return capture.copyOf("sale.orders").some((row) => row["id"] === id);
    }, patience);
  }

  /** Expects that events flow while the application's migration is open, and commits it. */
  async function expectEventsBesideMigration(): Promise<void> {
    await untilFound("select from debezium.request having count(*) > 0 and count(ticket) = 0");
    await sendOrder(1);
    expect(await capture.column("select max(failures) from debezium.request")).toEqual([0]);
    await capture.application.query("commit");
    await capture.settle();
  }

  beforeEach(() => capture.write("create table sale.orders (id int primary key)"));
  afterEach(async () => void (await capture.application.query("rollback")));

  test.each([
    ["a repair", "beforeFirstChunk"],
    ["a repair", "beforeSecondChunk"],
    ["a requested snapshot", "beforeSecondChunk"],
  ] as const)("%s gives way to a migration of its table: %s", async (kind, step) => {
    const before = await sender();
    const request = async () => {
      await createAndFill();
      await capture.column("call debezium.send_tables('sale.t', 'sale.u')");
    };
    await atWatermark(capture, watermarks[step], kind === "a repair" ? repair : request, () =>
      capture.application.query("begin; alter table sale.t add check (id > 0)"),
    );
    await expectEventsBesideMigration();
    expect([sentRows("sale.t"), sentRows("sale.u"), await sender()]).toEqual([1100, 1100, before]);
    expect(reads("sale.t").filter(({ value }) => !value?.includes('"snapshot":"incremental"'))).toEqual([]);
  });

  test("a blocking snapshot gives way to a migration of a table that it has not reached yet", async () => {
    await createAndFill();
    const signal = JSON.stringify({
      type: "blocking",
      "data-collections": ["sale.t", "sale.u"],
      "additional-conditions": [{ "data-collection": "sale.t", filter: `select * from sale.t where (select ${gate})` }],
    });
    await atGate(
      capture,
      () => capture.column("insert into debezium.signal values (gen_random_uuid(), 'execute-snapshot', $1)", signal),
      () => capture.application.query("begin; alter table sale.u add check (id > 0)"),
    );
    await expectEventsBesideMigration();
    expect([sentRows("sale.t"), sentRows("sale.u"), await capture.problems()]).toEqual([1100, 1100, []]);
  });

  test.each([
    ["drop table sale.t", "beforeFirstChunk"],
    ["drop table sale.t", "beforeSecondChunk"],
    ["alter table sale.t rename to renamed", "beforeFirstChunk"],
    ["alter table sale.t rename to renamed", "beforeSecondChunk"],
  ] as const)("`%s` during a repair does not restart the task: %s", async (statement, step) => {
    const before = await sender();
    await atWatermark(capture, watermarks[step], repair, () => capture.application.query(statement));
    await capture.settle();
    expect([sentRows("sale.u"), await sender()]).toEqual([1100, before]);
  });

  test.each(["add note text", "rename spare to other"])(
    "`%s` between two chunks of a repair loses no row, and does not restart a task after version 3.0",
    async (change) => {
      const before = await sender();
      await atWatermark(capture, watermarks.beforeSecondChunk, repair, () =>
        capture.application.query(`alter table sale.t ${change}`),
      );
      await capture.settle();
      const after = capture.version === "3.0" ? before : await sender();
      expect([sentRows("sale.t"), sentRows("sale.u"), after]).toEqual([1100, 1100, before]);
    },
  );

  test("a row that is deleted after a dropped column has stopped a snapshot does not come back", async () => {
    await atWatermark(capture, watermarks.beforeSecondChunk, repair, () =>
      capture.application.query("alter table sale.t drop spare"),
    );
    // Debezium has then read the second chunk, and has committed the watermark after it.
    await untilFound(`select from test.watermarks where last_value > ${watermarks.beforeSecondChunk}
      and not exists (select from pg_stat_activity where usename = 'cdc_user' and backend_xid is not null)`);
    await capture.write("delete from sale.t where id = 1100");
    const { copy, database } = await capture.compare("sale.t", ["spare"]);
    expect(copy).toEqual(database);
  });

  test("a start without a slot and an offset sends all rows, and the heartbeat then replaces Debezium's own slot", async () => {
    await createAndFill();
    await capture.connector.stop();
    await capture.connector.dropPosition();
    await untilFound("select from pg_replication_slots where not active");
    await capture.column("select pg_drop_replication_slot('nx_debezium')");
    await capture.connector.start(capture.database);
    await untilFound("select from pg_replication_slots where failover");
    await capture.settle();
    expect(sentRows("sale.t")).toBe(1100);
  });

  test("a snapshot is not disturbed by a migration of another table", async () => {
    const before = await sender();
    await createAndFill();
    await capture.application.query("begin; alter table sale.u add check (id > 0)");
    await capture.column("call debezium.send_tables('sale.t')");
    await capture.settle();
    expect([sentRows("sale.t"), await sender()]).toEqual([1100, before]);
  });

  test("a restart just after a snapshot is not followed by a second one", async () => {
    await createAndFill();
    // The layer does not learn that Kafka has the rows, as if the restart had come before the next heartbeats.
    await capture.superuser.query(`create function pg_temp.hold() returns trigger language plpgsql
        as 'begin return case when not exists (select from debezium.request where ticket > 0) then new end; end';
      create trigger hold before insert on debezium.wal_position for each row execute function pg_temp.hold();
      call debezium.send_tables('sale.t')`);
    await untilFound("select from debezium.request where ended_at is not null");
    await sendOrder(1);
    await capture.connector.stop();
    await untilFound("select from pg_replication_slots where not active");
    const [session] = await capture.column("select session from debezium.reader");
    await capture.connector.start(capture.database);
    await untilFound(`select from debezium.reader where session <> '${String(session)}'`);
    // Debezium first searches for its position on another connection, and can send a heartbeat meanwhile. Only an event proves that it streams.
    await sendOrder(2);
    const before = await sender();
    await capture.superuser.query("drop function pg_temp.hold cascade");
    await capture.settle();
    expect([sentRows("sale.t"), await sender()]).toEqual([1100, before]);
  });
}
