/** A primary that cannot write still starts, and the runbook's commands cure it. The counters are really at their limits. */
import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { databaseCheck } from "../../../components/stores/debezium/capture/pods.ts";
import { blocksOf } from "../../support/page.ts";
import { mountCapture } from "../../support/servers/capture-files.ts";
import { Pair, scripts, type Server } from "../../support/servers/server.ts";
import { succeeded } from "./whole-database.ts";

const port = 27340;
const options = (own: Readonly<Record<string, string>> = {}) =>
  Object.entries({
    wal_level: "logical",
    fsync: "off",
    listen_addresses: "127.0.0.1",
    hba_file: path.join(scripts, "pg_hba.conf"),
    autovacuum_naptime: "1s",
    max_prepared_transactions: "1",
    // Near the limit, autovacuum warns without a pause. A pipe that this process does not empty would stop the server.
    log_min_messages: "fatal",
    ...own,
  }).flatMap(([name, value]) => ["-c", `${name}=${value}`]);

let pair: Pair;
let primary: Server;
let replica: Server;

async function startPrimary(): Promise<string> {
  const init = primary.script("init-primary.sh", ...options());
  succeeded(init);
  primary.start("start-primary.sh", ...options());
  await primary.until(() => primary.sql("select 1") === "1");
  return init.output;
}

async function startReplica(): Promise<void> {
  const source = `host=127.0.0.1 port=${port} user=repl_user dbname=postgres application_name=nx-postgresql-replica-0`;
  const own = {
    primary_conninfo: `${source} passfile=/var/run/postgresql/pgpass`,
    primary_slot_name: "nx_replica",
    hot_standby_feedback: "on",
    wal_receiver_status_interval: "1s",
  };
  replica.start("start-replica.sh", ...options(own));
  await primary.until(() => primary.sql("select count(xmin) from pg_replication_slots") === "1");
}

beforeEach(async () => {
  pair = new Pair(port);
  ({ primary, replica } = pair);
  primary.environment["APP_DATABASE"] = "nx_seller_core";
  await startPrimary();
  primary.sql("create table sale.orders as select 1 as id");
});
afterEach(async () => {
  for (const server of [replica, primary]) await server.stop();
  await pair.remove();
});

/** Runs a block of the runbook in a server's pod. The shell function stands for `kubectl exec`. */
function paste(server: Server, index: number, word = "", value = ""): string {
  const block = blocksOf("docs/on-call.md", "Transaction IDs run out", "sh")[index] ?? "";
  const kubectl = 'kubectl() { while [ "$1" != -- ]; do shift; done; shift; "$@"; }';
  const result = server.run("sh", "-ec", `${kubectl}\n${block.replace(word, value)}`);
  succeeded(result);
  return result.output;
}
const holders = (server: Server) =>
  [...paste(server, 0).matchAll(/^ (session|slot|prepared) +\| (\S+) +\| (\S*) +\| +(\d+)$/gm)].map(
    ([, kind, id, pod, age]) => ({
      ...{ kind, id, pod },
      age: Number(age),
    }),
  );
const endSession = (server: Server, pid = "") => paste(server, 1, "PID", pid);
const dropSlot = (name: string) => paste(primary, 2, "SLOT", name);
const vacuum = () => paste(primary, 3);

/** Moves a counter of the stopped primary, and creates the empty file in which PostgreSQL looks up the new values. */
function advance(option: string, folder: string, segment: number): void {
  succeeded(primary.run("pg_resetwal", option, primary.data));
  const file = path.join(primary.data, folder, segment.toString(16).toUpperCase().padStart(4, "0"));
  succeeded(primary.run("dd", "if=/dev/zero", `of=${file}`, "bs=8192", "count=32"));
}

/** PostgreSQL stops three million short of 2^31. */
const beyondLimit = 2 ** 31 - 2 ** 21;
const write = () => primary.sql("insert into sale.orders values (2) returning id");

describe("at the limit of transaction IDs", () => {
  beforeEach(async () => {
    // Both slots outlast the restart, and keep autovacuum from curing the server by itself.
    primary.sql("select pg_create_logical_replication_slot('nx_debezium', 'pgoutput')");
    await startReplica();
    await replica.stop();
    await primary.stop();
    advance(`--next-transaction-id=${beyondLimit}`, "pg_xact", beyondLimit / 2 ** 20);
  });

  test("the primary starts and serves reads, and the runbook brings writes back", async () => {
    expect(await startPrimary()).toMatch(/WARNING: .* docs\/on-call.md, "Transaction IDs run out"/);
    expect(primary.sql("select id from sale.orders")).toBe("1");
    expect(write()).toContain("not accepting commands that assign new transaction IDs");
    expect(primary.script("alive.sh").code).toBe(0);

    const old = holders(primary).filter(({ age }) => age > 2e9);
    expect(old.map(({ id }) => id).sort()).toEqual(["nx_debezium", "nx_replica"]);
    for (const slot of ["nx_replica", "nx_debezium"]) {
      vacuum();
      expect(write()).toContain("not accepting commands");
      dropSlot(slot);
    }
    vacuum();
    await primary.until(() => write() === "2");
  });

  test("the probe applies what the start had to leave out, as soon as the primary can write", async () => {
    const lostCommits = path.join(primary.data, "lost_commits");
    writeFileSync(lostCommits, "");
    pair.setPasswords("second");
    await startPrimary();
    primary.script("alive.sh");
    expect([primary.accepts("nx_seller_operator", "nx_seller_operator-first"), existsSync(lostCommits)]).toEqual([
      true,
      true,
    ]);

    for (const slot of ["nx_replica", "nx_debezium"]) dropSlot(slot);
    vacuum();
    await primary.until(() => write() === "2");
    primary.sql(`create schema debezium; create table debezium.gaps (cause text);
      create function debezium.note_gap(text) returns void language sql as 'insert into debezium.gaps values ($1)'`);
    for (const probe of [1, 2]) expect({ probe, ...primary.script("alive.sh") }).toMatchObject({ probe, code: 0 });
    for (const role of ["nx_seller_operator", "postgres"]) expect(primary.accepts(role, `${role}-second`)).toBe(true);
    expect(primary.sql("table debezium.gaps")).toMatch(/^the replica was promoted without the lost primary.*$/);
  });
});

test("at the limit, the check of change data capture names the wraparound, and the dropped slot becomes a gap", async () => {
  const login = path.join(primary.environment["CREDENTIALS"] ?? "", "cdc");
  mkdirSync(login);
  for (const file of ["username", "password"]) writeFileSync(path.join(login, file), "cdc_user");
  const captured = ["CAPTURED_SCHEMAS=sale", "CAPTURED=sale", "PUBLICATION=nx_cdc", "SLOT=nx_debezium"];
  succeeded(primary.job(mountCapture(), ...captured, "APP_USER=nx_seller_operator"));
  primary.sql("select debezium.beat(); update debezium.wal_position set at = at - interval '1 hour'");
  primary.sql("alter table sale.orders add note text");
  await primary.stop();
  advance(`--next-transaction-id=${beyondLimit}`, "pg_xact", beyondLimit / 2 ** 20);
  await startPrimary();
  const check = () => primary.run(...databaseCheck("nx_seller_core"));
  const { code, output } = check();
  expect(code).toBe(1);
  expect(output).toMatch(/^failure: \[check-failed\] the latest migrations could not be checked, .*wraparound/m);
  expect(output).toMatch(/^failure: \[capture-delayed\] .*PostgreSQL refuses all writes to avoid a wraparound/m);

  dropSlot("nx_debezium");
  vacuum();
  await primary.until(() => write() === "2");
  // Debezium does this when it starts without its slot.
  primary.sql("select pg_create_logical_replication_slot('nx_debezium', 'pgoutput')");
  primary.sql("select debezium.beat()");
  expect(check().output).toMatch(/^failure: \[deletes-missed\] .*the replication slot was lost/m);
});

test("at the limit of multixacts, the primary starts, and the runbook brings shared row locks back", async () => {
  // This transaction outlasts the restart, and keeps autovacuum from curing the server by itself.
  primary.sql("create table sale.held as select 1");
  primary.sql("begin; select from sale.held for share; prepare transaction 'forgotten'");
  await primary.stop();
  advance(`--multixact-ids=${beyondLimit},1`, "pg_multixact/offsets", beyondLimit / 2 ** 16);
  await startPrimary();
  const lock = () =>
    primary.sql("begin; select from sale.orders for share; savepoint s; update sale.orders set id = 3 returning id");
  expect(lock()).toContain("not accepting commands that assign new MultiXactIds");
  expect(paste(primary, 0)).toMatch(/nx_seller_core +\| +\d+ \| +21\d{8}$/m);
  expect(holders(primary)).toContainEqual(expect.objectContaining({ kind: "prepared", id: "forgotten" }));
  primary.sql("rollback prepared 'forgotten'");
  vacuum();
  await primary.until(() => lock() === "3");
});

test("the runbook leads from the replica's slot to the session that holds vacuum back", async () => {
  await startReplica();
  const login = { user: "nx_seller_operator", password: "nx_seller_operator-first", database: "nx_seller_core" };
  const report = new pg.Client({ host: "127.0.0.1", port: replica.port, ...login, application_name: "report" });
  const ended = new Promise((resolve) => report.on("error", resolve));
  await report.connect();
  await report.query("begin isolation level repeatable read; select from sale.orders");
  primary.sql("do $$ begin for n in 1..1000 loop perform pg_current_xact_id(); commit; end loop; end $$");
  const old = (server: Server) => holders(server).filter(({ age }) => age >= 1000);
  expect(old(primary)).toMatchObject([{ kind: "slot", id: "nx_replica", pod: "nx-postgresql-replica-0" }]);
  write();
  await replica.until(() => old(replica).length > 0);
  expect(old(replica)).toMatchObject([{ kind: "session", pod: "report" }]);
  endSession(replica, old(replica)[0]?.id);
  await ended;
  await primary.until(() => old(primary).length === 0);
});

test.each(["system", "database nx_seller_core", "role postgres"])(
  "a primary starts, gets its passwords and stays read-only after alter %s set default_transaction_read_only",
  async (scope) => {
    primary.sql(`alter ${scope} set default_transaction_read_only = on`);
    await primary.stop();
    pair.setPasswords("second");
    await startPrimary();
    expect(primary.accepts("repl_user", "repl_user-second")).toBe(true);
    primary.script("alive.sh");
    pair.setPasswords("third");
    primary.script("alive.sh");
    expect(primary.accepts("nx_seller_operator", "nx_seller_operator-third")).toBe(true);
    expect(write()).toContain("read-only transaction");
  },
);

test("any other error still fails the start", async () => {
  primary.sql("alter database nx_seller_core allow_connections false", "postgres");
  await primary.stop();
  expect(primary.script("init-primary.sh", ...options())).toEqual({
    code: 1,
    output: expect.stringMatching(/not currently accepting connections.*the bootstrap SQL failed/s),
  });
});
