/** The promise of docs/events.md, for each way in which rows are sent or a position is dropped, and for each interruption. */
import { debezium, loseSlot } from "../cdc.ts";
import { eventually } from "../../../support/eventually.ts";
import { exec, follow, kubectl, list, type Named, type Pod } from "../kubernetes.ts";
import { launch, tryLaunch } from "../launcher.ts";
import { testOnLocal } from "../on-local.ts";
import { containerProcess, freeze } from "../processes.ts";
import { configure, pulumi, unset } from "../stack.ts";
import { Copies, deadline, fillLarge, keyed, keyless, large, small, type Sql } from "./copies.ts";

export interface Stack {
  /** As superuser on the primary. */
  readonly sql: Sql;
  /** Restarts the primary or fails over, and waits until the servers are back. */
  readonly losePrimary: () => Promise<unknown>;
  /** Whether it runs Debezium 3.0. */
  readonly hasOldDebezium: boolean;
}

const ofDebezium = ["--namespace=nx-search", "--selector=app.kubernetes.io/name=debezium"];

async function workers(): Promise<Named[]> {
  const pods = (await list<Pod>("pods", "nx-search")).filter(
    ({ metadata }) => metadata.labels?.["app.kubernetes.io/name"] === "debezium",
  );
  return pods.map(({ metadata }) => ({ namespace: "nx-search", name: metadata.name }));
}

async function connector(method: string, path: string, body?: object): Promise<string> {
  const json = body ? ["--header", "Content-Type: application/json", "--data", JSON.stringify(body)] : [];
  const curl = ["curl", "--silent", "--show-error", "--fail-with-body", "--request", method, ...json];
  const { name } = (await debezium()).metadata;
  return exec({ namespace: "nx-search", name }, [...curl, `http://localhost:8083/connectors/nx-debezium/${path}`]);
}

/** Kafka Connect refuses a change of offsets until the task has stopped. */
async function changeOffsets(method: "DELETE" | "PATCH", body?: object): Promise<void> {
  await connector("PUT", "stop");
  await eventually(() => connector(method, "offsets", body), deadline);
  await connector("PUT", "resume");
}

const signal = (type: string, data: object) =>
  `insert into debezium.signal values (gen_random_uuid(), '${type}', $$${JSON.stringify(data)}$$)`;
const snapshot = (type: string, tables: readonly string[], more: object = {}) =>
  signal("execute-snapshot", { type, "data-collections": tables.map((name) => name.replace(".", "\\.")), ...more });

export function describeCompleteness({ sql, losePrimary, hasOldDebezium }: Stack): void {
  const copies = new Copies(sql);
  const problems = () => sql("select * from debezium.problems()");
  const says = (text: string) => eventually(async () => expect(await problems()).toContain(text), deadline);
  const openGate = () => eventually(() => sql("delete from test.gate"), deadline);

  /** Closes the gate, starts the way, and lets the writer go on while Debezium waits in the middle of the large table. */
  async function halfway(start: () => Promise<unknown>): Promise<void> {
    await sql("insert into test.gate default values");
    await copies.write(20);
    await start();
    const waiting = "select count(*) > 0 from pg_stat_activity where usename = 'cdc_user' and wait_event = 'PgSleep'";
    await eventually(async () => (await sql(waiting)) === "t", deadline);
    await copies.write();
  }

  /** Waits until only a person could do more, and returns what `status` asks of that person. */
  async function settled(): Promise<string> {
    await copies.write(20);
    await copies.stopWriting();
    await copies.areInKafka();
    return eventually(async () => {
      const found = await problems();
      expect(found).toMatch(/^(at .* Deletes in .*\n?)*(the existing rows of .*)?$/);
      return found;
    }, deadline);
  }

  async function expectEqualAndGreen(): Promise<void> {
    expect(await settled()).toBe("");
    await copies.becomeEqual();
    await eventually(() => launch(["status"]), deadline);
  }

  /** `status` names the table, and its remedy works as printed. */
  async function expectGap(cause: string): Promise<void> {
    const gaps = (await settled()).split("\n").filter((line) => line.startsWith("at "));
    expect(gaps).toContainEqual(expect.stringContaining(cause));
    const { code, stdout } = await tryLaunch(["status"]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining(large) as string });
    expect(await sql("set role pg_monitor; select debezium.open_gaps() > 0")).toBe("t");
    await copies.emptyThoseIn(gaps.join());
    for (const gap of gaps) await follow(gap);
    await expectEqualAndGreen();
  }

  /** The statement gets its lock as soon as Debezium has read on. */
  async function meanwhile(statement: string): Promise<void> {
    const done = sql(statement);
    const queued = `select count(*) > 0 from pg_locks where not granted and relation = '${large}'::regclass`;
    await eventually(async () => (await sql(queued)) === "t");
    await openGate();
    await done;
  }

  const interruptions = {
    "the pod is deleted": () => kubectl(["delete", "pod", ...ofDebezium, "--wait=true"]),
    "the worker is killed": async () => {
      for (const pod of await workers()) process.kill((await containerProcess(pod, "debezium")).pid, "SIGKILL");
    },
    "the primary is lost": losePrimary,
    "Kafka is away": async () => {
      const thaw = freeze(/ kafka\.Kafka /);
      await openGate();
      await says("s behind").finally(thaw);
    },
    "a column is dropped": () => meanwhile(`alter table ${large} drop spare`),
    // The writer can insert a row between the two statements.
    "the table is truncated": () =>
      meanwhile(
        `truncate ${large}; insert into ${large} (id) select generate_series(10000, 25000) on conflict do nothing`,
      ),
    // Debezium has read the columns of all tables before the first row.
    "a later table loses a column": () => sql(`alter table ${small} drop spare`),
  };

  const ways = {
    "a call sends tables": async () => {
      await copies.empty(large, small);
      await halfway(() => sql(`call debezium.send_tables('${large}', '${small}')`));
    },
    "a user's blocking signal sends tables": async () => {
      await copies.empty(large, keyless);
      await halfway(() => sql(snapshot("blocking", [large, keyless])));
    },
    "a blocking signal sends three tables": async () => {
      await copies.empty(large, small, keyless);
      await halfway(() => sql(snapshot("blocking", [large, small, keyless])));
    },
    "a lost slot sends all": () => halfway(() => loseSlot(`delete from ${large} where id = 2`, sql)),
    "a dropped position sends all": () => halfway(() => changeOffsets("DELETE")),
  };

  // Version 3.0 has stored the offset of a snapshot by then, and takes it for that of an interrupted first snapshot.
  const blocking = hasOldDebezium ? "or its first snapshot was interrupted" : undefined;
  /** The last member is the cause that `status` names. Without one, no person is needed. */
  const cases: readonly (readonly [keyof typeof ways, keyof typeof interruptions, string?])[] = [
    ["a call sends tables", "the pod is deleted"],
    ["a call sends tables", "the worker is killed"],
    ["a call sends tables", "the primary is lost"],
    ["a call sends tables", "Kafka is away"],
    ["a call sends tables", "a column is dropped"],
    ["a call sends tables", "the table is truncated"],
    ["a user's blocking signal sends tables", "the pod is deleted", blocking],
    ["a user's blocking signal sends tables", "the primary is lost", blocking],
    ["a blocking signal sends three tables", "a later table loses a column"],
    ["a lost slot sends all", "the worker is killed", "the replication slot was lost"],
    ["a dropped position sends all", "the worker is killed", "read all tables again"],
  ];

  beforeAll(() => copies.start());
  afterAll(() => copies.remove());
  afterEach(async () => {
    await Promise.all([openGate(), copies.stopWriting()]);
    await sql(fillLarge);
  });

  // Version 3.0 runs one restart and one failure of each snapshot method. The newer version runs the other cases.
  const onOld = ["the pod is deleted", "a column is dropped", "a later table loses a column"];
  const chosen = cases.filter(([, interruption]) => onOld.includes(interruption) === hasOldDebezium);

  test.each(chosen.map(([way, interruption, cause]) => ({ way, interruption, cause })))(
    "$way, and $interruption",
    async ({ way, interruption, cause }) => {
      await copies.areInKafka();
      await ways[way]();
      await interruptions[interruption]();
      await openGate();
      await (cause === undefined ? expectEqualAndGreen() : expectGap(cause));
    },
  );

  test("keys of each type are sent whole, and no watermark stays", async () => {
    await copies.empty(...keyed);
    await sql(`call debezium.send_tables(${keyed.map((table) => `'${table}'`).join()})`);
    await expectEqualAndGreen();
    expect(await sql("select count(*) from debezium.signal where type like 'snapshot-window%'")).toBe("0");
  });

  test("a user's signals filter, pause, resume and stop a snapshot", async () => {
    const half = (filter: string) => ({ "additional-conditions": [{ "data-collection": large, filter }] });
    await copies.areInKafka();
    await copies.empty(large);
    await halfway(() => sql(snapshot("incremental", [large], half("id % 2 = 0 or id < 0"))));
    await sql(signal("pause-snapshot", {}));
    await openGate();
    await copies.areInKafka();
    await copies.areInKafka();
    await says(`a signal has paused the sending of ${large}`);
    await sql(signal("resume-snapshot", {}));
    expect(await settled()).toBe("");

    await halfway(() => sql(snapshot("incremental", [large], half("id % 2 = 1 or id = 20000"))));
    // It waits for the chunk that Debezium reads.
    await Promise.all([sql(signal("stop-snapshot", { type: "incremental" })), copies.write(50).then(openGate)]);
    await follow(await settled());
    await expectEqualAndGreen();
  });

  testOnLocal("a table that is moved away and back, with deletes in between", async () => {
    const away = large.replace("sale", "test");
    await sql(
      `alter table ${large} set schema test; delete from ${away} where id < 100; alter table ${away} set schema sale`,
    );
    await expectGap("a table was captured again");
  });

  if (!hasOldDebezium)
    test("a new prefix needs no person, and the way back to the former one is a gap", async () => {
      await configure("debezium.topicPrefix", `other_${Date.now()}`);
      await pulumi("up", "--yes", "--skip-preview");
      expect(await settled()).toBe("");
      await unset("debezium.topicPrefix");
      await pulumi("up", "--yes", "--skip-preview");
      await expectGap("resumed the topics nx_seller_core.*");
    });

  if (!hasOldDebezium)
    test("a position from another database is named, and dropping it helps", async () => {
      const lsn = 2 ** 44;
      const offset = { lsn, lsn_proc: lsn, lsn_commit: lsn, ts_usec: 1e15 };
      await changeOffsets("PATCH", { offsets: [{ partition: { server: "nx_seller_core" }, offset }] });
      await copies.write();
      await says("offset is from another database");
      await changeOffsets("DELETE");
      await expectGap("read all tables again");
    });

  if (!hasOldDebezium) return;
  test("a deadlock before a blocking snapshot ends without a person, and its gap is reported", async () => {
    await halfway(() => sql(snapshot("blocking", [large])));
    // Queued signals provoke it at once. They pass the trigger that would send them one after the other.
    await sql(`set debezium.is_own_signal = on; begin; ${`${snapshot("blocking", [keyless])};`.repeat(12)} commit`);
    await openGate();
    const logs = ["logs", ...ofDebezium, "--previous", "--tail=50"];
    await eventually(async () => expect(await kubectl(logs)).toContain("a blocking snapshot did not begin"), deadline);
    await expectGap("restarted during a blocking snapshot");
  });
}
