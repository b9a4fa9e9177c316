/** The measure of freshness on a real slot. pg_recvlogical stands in for Debezium's connection. */
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import { databaseCheck } from "../../../components/stores/debezium/capture/pods.ts";
import { fields, RunningSearch, soon } from "./running.ts";

const search = new RunningSearch(7);
const { primary } = search.database.pair;
const check = () => primary.run(...databaseCheck("nx_seller_core"));
const problems = () => primary.sql("select * from debezium.problems()");
const slot = "from pg_replication_slots where slot_name = 'nx_debezium'";

/** As if the slot had stood still for that long: the next heartbeats come after all WAL so far. */
async function elapse(seconds: number): Promise<void> {
  const end = primary.sql("select pg_current_wal_lsn()");
  await soon(() => Number(primary.sql(`select count(*) from debezium.wal_position where lsn > '${end}'`)) > 1);
  primary.sql(`update debezium.wal_position set at = at - interval '${seconds} s'`);
}

function waitForSlots(names: string): void {
  primary.sql(`alter system set synchronized_standby_slots = '${names}'`);
  primary.sql("select pg_reload_conf()");
}

beforeAll(() => search.start());
afterAll(() => search.remove());

test("an idle database is fresh, and keeps only the positions that it needs", async () => {
  const start = primary.sql("select now()");
  await soon(() => primary.sql(`select min(at) > '${start}' from debezium.wal_position`) === "t");
  expect(check()).toEqual({ code: 0, output: "" });
  expect(primary.sql("set role pg_monitor; select debezium.captured_until() <= now()")).toMatch(/t$/);
});

describe("while heartbeats go on and nothing comes through the slot", () => {
  beforeAll(async () => {
    search.isSlotHeld = true;
    await elapse(1000);
    await search.deploy("create table sale.items (id int primary key, name text)", {
      items: { documents: "sale.items", fields: fields({ name: "string" }), changes: { "sale.items": "id" } },
    });
  });

  test("the check fails, and so does the search", async () => {
    const output = expect.stringMatching(
      /^failure: \[capture-delayed\] change events are 1\d{3} s behind: Debezium is not connected to its slot/,
    );
    expect(check()).toEqual({ code: 1, output });
    await soon(async () =>
      expect(await search.command("status")).toMatch(/^failing .* 1\d{3}\.\d s behind.*\n.* have not reached Kafka/),
    );
  });

  test("a replica's slot is named, and the session that holds it", async () => {
    primary.sql("select pg_create_physical_replication_slot('absent', true)");
    waitForSlots("absent");
    await elapse(100);
    // It confirms nothing, and stops reading when the pipe is full.
    const reader = `pg_recvlogical -U postgres -d nx_seller_core -S nx_debezium --start --no-loop -F 0 -s 0 \
      -o proto_version=1 -o publication_names=nx_cdc -f - | sh -c 'echo $$ >$PGDATA.reader; exec sleep 600'`;
    primary.run("sh", "-c", `(PGOPTIONS=-cwal_sender_timeout=0 ${reader}) </dev/null >/dev/null 2>&1 &`);
    await soon(() => expect(problems()).toContain("they wait for the slot absent, whose replica is away"));

    const holder = await search.database.connect("cdc_user");
    await holder.query(
      "do $$ begin perform pg_replication_slot_advance('absent', '0/1'); exception when others then end $$",
    );
    const pid = primary.sql("select active_pid from pg_replication_slots where slot_name = 'absent'");
    expect(problems()).toMatch(new RegExp(`slot absent, which a session holds.*pg_terminate_backend\\(${pid}\\)`));
    await holder.end();
    waitForSlots("");
  });

  test("the holder of a lock that Debezium waits for is named", async () => {
    await search.app.query("begin; lock sale.items");
    const holder = primary.sql(
      "select pid from pg_locks where mode = 'AccessExclusiveLock' and relation = 'sale.items'::regclass",
    );
    const snapshot = (await search.database.connect("cdc_user")).query("table sale.items");
    await soon(() => expect(problems()).toContain(`waits for a lock of process ${holder} `));
    await search.app.query("commit");
    await snapshot;
  });

  test("a large transaction is named once it has committed", async () => {
    await search.app.query("create table public.large (note text)");
    await search.app.query("begin; insert into public.large select repeat('x', 1000) from generate_series(1, 80000)");
    await soon(() => primary.sql("select count(*) > 1 from pg_ls_replslotdir('nx_debezium')") === "t");
    expect(problems()).toContain("Kafka has not acknowledged them");
    await search.app.query("commit");
    expect(problems()).toMatch(/Debezium reads a large transaction \(\d+ MB\)/);
  });

  test("both clear by themselves when the slot moves again", async () => {
    primary.run("sh", "-c", 'kill "$(cat "$PGDATA.reader")"');
    await soon(() => primary.sql(`select active ${slot}`) === "f");
    search.isSlotHeld = false;
    await search.ready();
    expect(check()).toEqual({ code: 0, output: "" });
  });
});

test("a schema that has left the publication is not fresh, and its repair leaves no row out", async () => {
  primary.sql("alter publication nx_cdc drop tables in schema sale");
  const since = primary.sql("select now()");
  await soon(() => primary.sql(`select at > '${since}'::timestamptz + '8 s' from debezium.heartbeat`) === "t");
  expect(primary.sql(`select debezium.captured_until() <= '${since}'`)).toBe("t");
  // Without the trigger that stands in for Debezium.
  primary.sql("set session_replication_role = replica; insert into sale.items values (1, 'missed')");
  search.database.prepareCapture();
  expect(problems()).toContain("the existing rows of sale.items have not been sent");
  await soon(async () => expect(await search.documents("items")).toEqual({ 1: { name: "missed" } }));
  expect(problems()).toMatch(/Deletes in the tables \(sale.items\) may never have reached Kafka/);
  primary.sql("delete from debezium.added_table; delete from debezium.lost_slot");
  await soon(() => expect(check()).toEqual({ code: 0, output: "" }));
});

test("the application can run the page's backfill as printed", async () => {
  const page = readFileSync(new URL("../../../docs/change-data-capture.md", import.meta.url), "utf8");
  await search.app.query(
    "create table sale.orders as select id, '' as currency from generate_series(0, 999999, 999) id",
  );
  await search.app.query(/## Large migrations.*?```sql(.*?)```/s.exec(page)?.[1] ?? "");
  expect(primary.sql("select distinct currency from sale.orders")).toBe("VND");
});

test("an open transaction that keeps the slot's WAL is named, and so is the loss of the slot", async () => {
  const write = (segments: number) =>
    primary.sql(`select pg_logical_emit_message(false, '', ''), pg_switch_wal() from generate_series(1, ${segments})`);
  await search.app.query("begin; delete from sale.items");
  write(6);
  primary.sql("alter system set max_slot_wal_keep_size = '64MB'");
  primary.sql("select pg_reload_conf()");
  await soon(() =>
    expect(problems()).toMatch(/oldest open transaction is that of nx_seller_operator .*idle in transaction/),
  );
  search.isSlotHeld = true;
  await elapse(100);
  primary.sql("checkpoint");
  expect(problems()).toContain("s behind: the slot is lost");
});
