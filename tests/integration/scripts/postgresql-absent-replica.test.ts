import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { readFileSync, writeFileSync } from "node:fs";
import { eventually } from "../../support/eventually.ts";
import { ApiServer } from "./api-server.ts";
import { Instances, type Instance } from "./instances.ts";
import { scripts } from "../../support/servers/server.ts";
import { Watchdog } from "./watchdog.ts";

const port = 25471;
const instances = new Instances(port);
const [primary, second, third] = instances.all;
const kept = "_kept_nx_postgresql_3";
// Change events need no API server.
const watchdogs = [1, 2].map(() => new Watchdog(new ApiServer(() => 503)));

const slot = (name: string, columns: string) =>
  primary.sql(`select ${columns} from pg_replication_slots where slot_name = '${name}'`);
const write = (text: string) => primary.sql(`set synchronous_commit = local; insert into notes values ('${text}')`);
/** Reads the slot like Debezium, for so many seconds at most. */
const events = (seconds = 50) =>
  primary.sql(
    `set statement_timeout = '${seconds}s'; select data from pg_logical_slot_get_changes('nx_debezium', null, null)`,
  );
const probe = (server: Instance, seconds = 300, host = primary.address) =>
  server.script("cloudnative-pg/started.sh", host, String(seconds));

/** One run of what the watchdog repeats. */
function advance(): void {
  const file = `--file=${scripts}/cloudnative-pg/watchdog/absent-replicas.sql`;
  const result = primary.run(
    "psql",
    "--username=streaming_replica",
    "--dbname=postgres",
    "--set=ON_ERROR_STOP=1",
    file,
  );
  expect(result).toMatchObject({ code: 0 });
}

/** Writes so many WAL files, reads their events, and lets the primary remove those that no slot retains. */
function recycleWal(files: number): void {
  for (let file = 0; file < files; file++) {
    primary.sql("insert into notes values ('filler'); select pg_switch_wal(); checkpoint");
    expect(events()).toContain("filler");
  }
}

/** A replica gets its copy only once the slot has moved. Each write also puts the replica behind, so the probe waits for its replay. */
const writeUntilProbePasses = () =>
  eventually(async () => {
    recycleWal(1);
    const flushed = primary.sql("select pg_current_wal_flush_lsn()");
    await eventually(() => second.sql(`select pg_last_wal_replay_lsn() >= '${flushed}'`) === "t");
    expect(probe(second)).toEqual({ code: 0, output: "" });
  });

beforeAll(async () => {
  await instances.start();
  primary.sql("create table notes (note text)");
  primary.sql("select pg_create_logical_replication_slot('nx_debezium', 'test_decoding', failover => true)");
});
afterAll(async () => {
  for (const watchdog of watchdogs) await watchdog.stop();
  instances.remove();
});

describe("the startup probe", () => {
  test("passes on the primary", () => {
    expect(probe(primary)).toEqual({ code: 0, output: "" });
  });

  test("passes on a replica if the primary has no such slot", () => {
    primary.sql("select pg_drop_replication_slot('nx_debezium')");
    expect(probe(second)).toEqual({ code: 0, output: "" });
    primary.sql("select pg_create_logical_replication_slot('nx_debezium', 'test_decoding', failover => true)");
  });

  test("fails on a replica without a copy of Debezium's slot", () => {
    const output = "waiting for a copy of the replication slot nx_debezium, for at most 300 s\n";
    expect(probe(second)).toEqual({ code: 1, output });
  });

  test("passes on that replica when its time is over, or when there is no primary", () => {
    expect(probe(second, 0).code).toBe(0);
    expect(probe(second, 300, second.volume).code).toBe(0);
  });

  test("passes when the replica has the copy", async () => {
    second.configure({ sync_replication_slots: "on" });
    second.sql("select pg_reload_conf()");
    await writeUntilProbePasses();
  });

  test("fails on a replica whose copy will not survive the WAL that it has yet to replay", async () => {
    const copy = (column: string) => second.sql(`select ${column} from pg_replication_slots where synced`);
    // As if it were away: nothing updates its copy, or keeps the primary from removing the rows that the copy needs.
    const follow = (value: string) => {
      second.configure({ sync_replication_slots: value, hot_standby_feedback: value });
      second.sql("select pg_reload_conf()");
    };
    follow("off");
    third.configure({ wal_receiver_status_interval: "1" });
    third.sql("select pg_reload_conf()");
    await eventually(() => slot(second.slot, "catalog_xmin is null") === "t");
    second.sql("select pg_wal_replay_pause()");
    for (const statement of ["create table dropped ()", "drop table dropped"]) primary.sql(statement);
    const dropped = Number(primary.sql("select txid_current()"));
    await eventually(() => {
      recycleWal(1);
      expect(Number(slot("nx_debezium", "catalog_xmin"))).toBeGreaterThan(dropped);
      expect(Number(slot(third.slot, "xmin"))).toBeGreaterThan(dropped);
    });
    primary.sql("vacuum pg_class");
    write("flushes the WAL");
    expect(copy("invalidation_reason is null")).toBe("t");
    expect(probe(second)).toEqual({ code: 1, output: expect.stringMatching(/^waiting for a copy/) });

    second.sql("select pg_wal_replay_resume()");
    await eventually(() => expect(copy("invalidation_reason")).toBe("rows_removed"));
    expect(probe(second).code).toBe(1);
    follow("on");
    await writeUntilProbePasses();
  });
});

describe("while a replica is away", () => {
  beforeAll(async () => {
    third.down();
    await instances.streaming(1);
  });

  test("its startup probe fails", () => {
    expect(probe(third).code).not.toBe(0);
  });

  test("PostgreSQL by itself holds events back", () => {
    write("first");
    expect(events(1)).toContain(`"${third.slot}" specified in parameter "synchronized_standby_slots"`);
  });

  test("without synchronous replicas its slot is left alone", async () => {
    const before = slot(third.slot, "restart_lsn, xmin");
    primary.sql("alter system set synchronous_standby_names = ''");
    primary.sql("select pg_reload_conf()");
    await instances.streaming(0);
    advance();
    expect(slot(third.slot, "restart_lsn, xmin")).toBe(before);
    primary.sql("alter system reset all");
    primary.sql("select pg_reload_conf()");
    await instances.streaming(1);
  });

  test("the watchdogs let events flow", async () => {
    for (const watchdog of watchdogs)
      await watchdog.start({ PRIMARY: primary.address, PGPORT: String(port), INTERVAL: "0.5" });
    expect(events()).toContain("'first'");
  });

  test("watchdogs that run in step under writes take turns, and leave no slot held", () => {
    const script = `${primary.volume}/in-step.sql`;
    const repeated = readFileSync(`${scripts}/cloudnative-pg/watchdog/absent-replicas.sql`, "utf8");
    const holdsNone = "select 1 / (count(*) = 0)::int from pg_replication_slots where active_pid = pg_backend_pid();";
    writeFileSync(script, `insert into notes values ('in step');\n${repeated}\n${holdsNone}`);
    const load = ["--no-vacuum", "--client=8", "--transactions=150", `--file=${script}`];
    expect(primary.run("pgbench", "--username=postgres", ...load, "postgres")).toMatchObject({ code: 0 });
    expect(events()).toContain("'in step'");
  });

  test("an error while a watchdog has the slot is logged, and releases it", async () => {
    // From now on, the slot is asked to go back.
    primary.sql(`alter function pg_replication_slot_advance rename to advance;
      create function pg_catalog.pg_replication_slot_advance(name, pg_lsn) returns record return advance($1, '0/1')`);
    await eventually(() => expect(watchdogs[0]?.log).toMatch(/cannot check the replication slots: cannot advance/));
    primary.sql(
      "drop function pg_replication_slot_advance; alter function advance rename to pg_replication_slot_advance",
    );
    write("after an error");
    expect(events()).toContain("'after an error'");
  });

  test("a commit that no replica has gets no event until one has it", async () => {
    second.down();
    await instances.streaming(0);
    write("unreplicated");
    advance();
    advance();
    expect(events(1)).toContain("statement timeout");
    second.up();
    expect(events()).toContain("'unreplicated'");
  });

  test("the primary retains its WAL, and releases it when the replica has caught up", async () => {
    recycleWal(5);
    write("last");
    third.up();
    await eventually(() => third.sql("select note from notes where note = 'last'") === "last");
    await eventually(() => slot(kept, "count(*)") === "0");
  });

  test("events flow if its slot was never used, like that of a lost primary", async () => {
    third.down();
    const renew = `select pg_drop_replication_slot('${third.slot}'), pg_create_physical_replication_slot('${third.slot}')`;
    await eventually(() => !primary.sql(renew).includes("ERROR"));
    write("after a failover");
    expect(events()).toContain("'after a failover'");
  });

  test("events flow if the operator drops its slot but still lists it, as for a diverged replica", async () => {
    await eventually(() => !primary.sql(`select pg_drop_replication_slot('${third.slot}')`).includes("ERROR"));
    write("after fencing");
    expect(events()).toContain("'after fencing'");
  });

  test("beyond max_slot_wal_keep_size Debezium keeps its slot, and vacuum is not held back", () => {
    primary.configure({ max_slot_wal_keep_size: "6MB" });
    primary.sql("select pg_reload_conf()");
    recycleWal(10);
    expect(slot(kept, "wal_status")).toBe("lost");
    expect(slot("nx_debezium", "wal_status")).toBe("reserved");
    expect(slot(third.slot, "xmin is null and catalog_xmin is null")).toBe("t");
  });

  test("nothing is retained once the replica is removed", async () => {
    primary.configure({ synchronized_standby_slots: second.slot });
    primary.sql("select pg_reload_conf()");
    await eventually(() => slot(kept, "count(*)") === "0");
  });
});
