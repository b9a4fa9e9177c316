/** Handovers of Debezium's task between real workers with `debezium.fencing`. The tests of a version build on each other. */
import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from "@jest/globals";
import { offsetsTopic } from "../../../components/contract/topics.ts";
import { debezium, specifiedDebezium } from "../../../tools/local/images/debezium.ts";
import { eventually } from "../../support/eventually.ts";
import { patience, Pipeline, type Reader } from "./pipeline.ts";

jest.setTimeout(15 * 60_000);

/** So many that the worker's queue and its producer are still full of them when the first ones have arrived. */
const rows = 30_000;
const series = `select generate_series(1, ${rows})`;
const begun = ({ operations }: Reader) => eventually(() => operations.length > 3000, { ...patience, interval: 0.01 });

const fenced = { fencing: true };
/** The worker's properties up to release 0.7.0. */
const unfenced = (properties: string) =>
  properties.replace(/^(exactly\.once|isolation\.level|offset\.storage\.(segment|delete)).*/gm, "");

describe.each([
  ["3.0", specifiedDebezium, 26700],
  ["3.8", debezium, 26720],
])("Debezium %s", (version, image, port) => {
  const pipeline = new Pipeline(image, port);
  const problems = () => pipeline.sql("select * from debezium.problems()");
  const tickets = () => pipeline.sql("select last_value + is_called::int from debezium.tickets");
  beforeAll(() => pipeline.start());
  afterEach(() => pipeline.closeConsumers());
  afterAll(() => pipeline.remove());

  test("workers that fence continue from the offset of a worker that did not, in a topic that Kafka compacts sooner", async () => {
    const configureTopic = async () => {
      const result = await pipeline.brokers.job("users");
      expect(result).toMatchObject({ code: 0 });
    };
    const [first] = pipeline.workers;
    await configureTopic();
    await pipeline.startWorker(first, {}, unfenced);
    await pipeline.register(first);
    const readers = await pipeline.create("upgraded");
    await configureTopic();
    await first.stop();
    await pipeline.sql("insert into upgraded values (1)");
    await Promise.all(pipeline.workers.map((worker) => pipeline.startWorker(worker, fenced)));
    await pipeline.register(first);
    await pipeline.settle();
    await pipeline.expectCopies("upgraded", readers);
    expect(readers[0].operations).toEqual(["c", "c"]);
    expect(await problems()).toEqual([]);
    const described = await pipeline.brokers.tool(`topics --describe --topic ${offsetsTopic.name}`).ended;
    for (const entry of Object.entries(offsetsTopic.config)) expect(described.output).toContain(entry.join("="));
  });

  test("the probe of the worker that runs the task sees each committed offset", async () => {
    const [active] = await pipeline.roles();
    const before = await active.progress();
    await pipeline.settle();
    expect([undefined, before]).not.toContain(await active.progress());
    expect(active.log).not.toContain(" DEBUG ");
    // Debezium logs an unchanged offset again, which must be the same line, or it would count as progress.
    const repeated = await active.pod.run(["sh", "-c", "grep '^Committing offset' /tmp/offsets.log | uniq --repeated"]);
    expect(repeated.output).not.toBe("");
  });

  test("a frozen worker that wakes up sends nothing after its successor", async () => {
    const readers = await pipeline.create("frozen");
    const [active, standby] = await pipeline.roles();
    await pipeline.sql(`insert into frozen ${series}`);
    await begun(readers[1]);
    active.signal("SIGSTOP");
    expect(readers[1].operations.length).toBeLessThan(rows);
    // In a cluster, free_slot() ends this connection. It cannot tell two workers on the same machine apart.
    await pipeline.sql("select pg_terminate_backend(active_pid) from pg_replication_slots");
    await pipeline.sql("delete from frozen where id > 0");
    await pipeline.settle();
    const ends = await pipeline.ends("frozen");

    const logged = active.log.length;
    active.signal("SIGCONT");
    // Its producer has closed, and it has rejoined the group.
    for (const line of ["connector-producer-nx-debezium-0 unregistered", "Finished starting connectors"])
      await eventually(() => active.log.includes(line, logged), patience);
    // The woken worker may have reported its failure as the task's state, which its probe repairs.
    await eventually(async () => {
      await active.script("restart-failed.sh");
      expect(await standby.task()).toMatchObject({ state: "RUNNING" });
    }, patience);
    await pipeline.settle();
    expect(await pipeline.ends("frozen")).toEqual(ends);
    await pipeline.expectCopies("frozen", readers);
    expect(readers[0].operations).toHaveLength(1 + 2 * rows);
    expect(await problems()).toEqual([]);
  });

  test("an orderly handover within a large transaction repeats nothing, and is no gap", async () => {
    const readers = await pipeline.create("handed");
    const [[active], before] = [await pipeline.roles(), await tickets()];
    await pipeline.sql(`insert into handed ${series}`);
    await begun(readers[1]);
    await active.stop();
    await Promise.all([pipeline.settle(), pipeline.startWorker(active, fenced)]);
    await pipeline.expectCopies("handed", readers);
    expect(readers[0].operations).toHaveLength(1 + rows);
    expect([await problems(), await tickets()]).toEqual([[], before]);
  });

  test("a worker that is killed within a COPY loses no row; only the older version sends the table again", async () => {
    const readers = await pipeline.create("copied");
    const [active] = await pipeline.roles();
    await pipeline.sql(`copy copied (id) from program 'seq ${rows}'`);
    await begun(readers[0]);
    await active.stop("SIGKILL");
    await Promise.all([pipeline.settle(), pipeline.startWorker(active, fenced)]);
    await pipeline.expectCopies("copied", readers);
    expect(readers[0].operations.includes("r")).toBe(version === "3.0");
    expect(await problems()).toEqual([]);
    expect(await pipeline.sql("select from pg_extension where extname = 'pg_walinspect'")).toEqual([]);
  });

  test("an event that is too large stops capture, and badEvents skips only that event", async () => {
    const readers = await pipeline.create("large");
    const [active, standby] = await pipeline.roles();
    await pipeline.sql("insert into large values (1, ''), (2, repeat('x', 2000000)), (3, '')");
    const tooLarge = /an event for the topic shop\.public\.large is too large.*RecordTooLargeException: The message is/;
    await eventually(async () => expect((await active.script("check.sh")).output).toMatch(tooLarge), patience);
    await Promise.all([active.stop(), standby.stop()]);
    await pipeline.startWorker(active, { ...fenced, badEvents: "skip" });
    await pipeline.register(active, { badEvents: "skip" });
    await pipeline.settle();
    expect(await problems()).toEqual([expect.stringContaining("debezium.badEvents was skip")]);
    await active.stop();
    await pipeline.startWorker(active, fenced);
    await pipeline.register(active);
    await pipeline.sql("insert into large values (4)");
    await pipeline.settle();
    await pipeline.sql("delete from large where id = 2");
    await pipeline.expectCopies("large", readers);
  });

  test("the registration deletes the offset when the database has moved", async () => {
    const [committed] = await pipeline.create("moved");
    await pipeline.sql("truncate frozen, handed, copied");
    const running = await Promise.any(pipeline.workers.map((worker) => worker.task().then(() => worker)));
    await pipeline.register(running, {}, "second");
    await eventually(() => expect(committed.operations).toEqual(["c", "r"]), patience);
  });
});
