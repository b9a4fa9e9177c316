import { beforeEach, describe, expect, test } from "@jest/globals";
import { appendFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { statusOf } from "./connect-worker.ts";
import { commit, elapse, folder, logged, read, restart, run, running, status, worker } from "./debezium-pod.ts";

const unknown = '{"error_code":404,"message":"No status found for connector nx-debezium"}';

describe("the worker", () => {
  const trace =
    "org.apache.kafka.connect.errors.ConnectException: Unrecoverable exception from producer send callback\n\tat A.b(A.java:1)\n" +
    "Caused by: java.lang.RuntimeException: not this one\n\tat A.b(A.java:2)\n" +
    'Caused by: org.apache.kafka.common.errors.RecordTooLargeException: The message is 2097252 bytes, "max.request.size"\n';
  const failed = [200, statusOf("RUNNING", { state: "FAILED", trace })] as const;
  const tooLarge =
    "the connector failed: org.apache.kafka.connect.errors.ConnectException: Unrecoverable exception from producer send " +
    'callback: org.apache.kafka.common.errors.RecordTooLargeException: The message is 2097252 bytes, "max.request.size"';
  const silence = (seconds: number) => new RegExp(`; no change got through for ${String(seconds)} s\n$`);

  beforeEach(() => {
    worker.answer(status, running);
    commit(1);
    worker.answer(restart, [202]);
  });

  test("is ready while the committed offset moves, however long that lasts", async () => {
    for (const lsn of [1, 2, 3]) {
      commit(lsn);
      expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
      expect(await run("check.sh")).toEqual({ code: 0, output: "" });
      elapse(50);
      expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
      elapse(40);
    }
    expect(worker.times(restart)).toBe(0);
  });

  test("is not ready a minute after the offset stopped, and again when it moves", async () => {
    await run("ready.sh");
    elapse(60);
    const { code, output } = await run("ready.sh");
    expect(code).toBe(1);
    expect(output).toMatch(
      /^the connector runs, and its log has no error\. .*restart it: `kubectl exec .* --request POST/,
    );
    expect(output).toMatch(silence(60));
    expect(await run("check.sh")).toEqual({
      code,
      output: expect.stringMatching(/^failure: \[capture-delayed\] the connector runs/) as unknown,
    });
    commit(2);
    expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
    expect(await run("check.sh")).toEqual({ code: 0, output: "" });
  });

  test("is ready during a snapshot: the number of rows moves while the offset stays", async () => {
    const log = path.join(folder, "snapshot.log");
    writeFileSync(log, "Exported 1000 records for table 'sale.orders'\n");
    await run("ready.sh");
    elapse(90);
    appendFileSync(log, "Exported 2000 records for table 'sale.orders'\n");
    expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
    elapse(90);
    expect((await run("ready.sh")).code).toBe(1);
  });

  describe("beside another one, which runs the task,", () => {
    const other = "10.0.0.2";

    test("is ready while the task runs there, because it does not have the task's logs", async () => {
      await run("ready.sh", other);
      elapse(90);
      expect(await run("ready.sh", other)).toEqual({ code: 0, output: "" });
    });

    test("leaves the failed task to that worker for a minute, and is then not ready and restarts it", async () => {
      worker.answer(status, failed);
      expect(await run("probe.sh", other)).toEqual({ code: 0, output: "" });
      expect(worker.times(restart)).toBe(0);
      elapse(60);
      expect((await run("probe.sh", other)).code).toBe(1);
      expect(worker.times(restart)).toBe(1);
    });
  });

  test("does not count other lines of the log, nor the same offset again", async () => {
    await run("ready.sh");
    elapse(60);
    commit(1);
    appendFileSync(path.join(folder, "offsets.log"), "Retrying\n");
    expect((await run("ready.sh")).code).toBe(1);
  });

  test("reports the last error in its log since the last progress, if the connector restarts by itself", async () => {
    const log = path.join(folder, "problems.log");
    writeFileSync(log, "2026-01-01 00:00:00,000 ERROR Old failure\nCaused by: old\n");
    await run("ready.sh");
    expect(read("problems.log")).toBe("");
    writeFileSync(
      log,
      "2026-01-01 00:00:01,000 ERROR Producer failure\nX: x\n\tat A.b\nCaused by: ERROR: publication gone\n",
    );
    elapse(70);
    expect((await run("ready.sh")).output).toMatch(silence(70));
    expect((await run("ready.sh")).output).toMatch(/^ERROR: publication gone; no change/);
    writeFileSync(log, 'Caused by: ERROR: column "a": `kubectl get secrets`. "b" is missing\n');
    expect((await run("ready.sh")).output).toContain(
      '"ERROR: column ""a"": `kubectl get secrets`. ""b"" is missing"; no',
    );
  });

  test("names the topic of the event that is too large, not those of the events that failed before or with it", async () => {
    await run("ready.sh");
    const unsent = (topic: string, exception: string) =>
      `2026-01-01 00:00:01,000 ERROR Task{id=0} failed to send record to ${topic}: \n` +
      `org.apache.kafka.common.errors.${exception}Exception: text\n`;
    writeFileSync(
      path.join(folder, "problems.log"),
      unsent("earlier", "Timeout") + unsent("shop.large", "RecordTooLarge") + unsent("heartbeat", "RecordTooLarge"),
    );
    worker.answer(status, failed);
    expect((await run("check.sh")).output).toContain("failed: an event for the topic shop.large is too large: see");

    // The user has raised that topic's limit, and the restarted task fails at the next table.
    await run("probe.sh");
    expect(worker.times(restart)).toBe(1);
    appendFileSync(
      path.join(folder, "problems.log"),
      unsent("shop.next", "RecordTooLarge") + unsent("heartbeat", "RecordTooLarge"),
    );
    expect((await run("check.sh")).output).toContain("failed: an event for the topic shop.next is too large: see");
  });

  test.each<[string, readonly [number, string], string]>([
    ["failed", failed, tooLarge],
    [
      "has failed without a task",
      [200, statusOf({ state: "FAILED", trace: "A: a\n\tat A.b\n" })],
      "the connector failed: A: a",
    ],
    [
      "is paused",
      [200, statusOf("PAUSED", "PAUSED")],
      "the connector was paused or stopped. Resume it: `kubectl exec --namespace nx-search",
    ],
    [
      "is stopped",
      [200, statusOf("STOPPED")],
      "the connector was paused or stopped. Resume it: `kubectl exec --namespace nx-search",
    ],
    ["does not exist", [404, unknown], "the connector is not registered. Register it: `kubectl delete job"],
  ])("reports that its connector %s: at once for status, after a minute for readiness", async (_, answer, reason) => {
    worker.answer(status, answer);
    expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
    const kind = answer[1].includes("FAILED") ? "connector-failed" : "capture-stopped";
    expect(await run("check.sh")).toEqual({
      code: 1,
      output: expect.stringContaining(`failure: [${kind}] ${reason}`) as unknown,
    });
    elapse(60);
    const { code, output } = await run("ready.sh");
    expect({ code, lines: output.match(/\n/g)?.length }).toEqual({ code: 1, lines: 1 });
    expect(output.startsWith(reason)).toBe(true);
    expect(output).toMatch(silence(60));
  });

  test("shortens a message that contains a whole row", async () => {
    worker.answer(status, [200, statusOf("RUNNING", { state: "FAILED", trace: `A: ${"x".repeat(5000)}\n` })]);
    const { output } = await run("check.sh");
    expect(output.length).toBeLessThan(900);
  });

  test("keeps what it knows while it rebalances, and a new pod has a minute to begin", async () => {
    worker.answer(status, [409, '{"error_code":409,"message":"rebalance"}']);
    expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
    expect(await run("restart-failed.sh")).toEqual({ code: 0, output: "" });
    elapse(60);
    expect((await run("ready.sh")).code).toBe(1);
    expect(worker.times(restart)).toBe(0);
  });

  test("restarts what failed at once, then after 10, 20, 40 s and then every minute, and logs why", async () => {
    worker.answer(status, failed);
    await run("ready.sh");
    for (const [index, pause] of [10, 20, 40, 60, 60].entries()) {
      expect(await run("restart-failed.sh")).toEqual({ code: 0, output: "" });
      expect(worker.times(restart)).toBe(index + 1);
      elapse(pause - 1);
      await run("restart-failed.sh");
      expect(worker.times(restart)).toBe(index + 1);
      elapse(1);
    }
    expect(logged().split("\n")).toHaveLength(6);
    expect(logged()).toContain(`${tooLarge}; restarted 1 times, again in`);
  });

  test("restarts at once again after progress", async () => {
    worker.answer(status, failed);
    await run("ready.sh");
    await run("restart-failed.sh");
    worker.answer(status, running);
    commit(2);
    await run("ready.sh");
    worker.answer(status, failed);
    await run("restart-failed.sh");
    expect(worker.times(restart)).toBe(2);
    expect(read("restarts")).toMatch(/^1 /);
  });

  test("does not count what a failing task sends again before it fails", async () => {
    await run("ready.sh");
    elapse(50);
    worker.answer(status, failed);
    await run("restart-failed.sh");
    commit(2);
    expect(await run("ready.sh")).toEqual({ code: 0, output: "" });
    elapse(10);
    worker.answer(status, running);
    expect((await run("ready.sh")).code).toBe(1);
    expect(read("restarts")).toMatch(/^1 /);
  });

  test("is ready or not with the same reason when its probe restarts what failed", async () => {
    worker.answer(status, failed);
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(worker.times(restart)).toBe(1);
    elapse(60);
    expect(await run("probe.sh")).toEqual({ code: 1, output: expect.stringContaining(tooLarge) as unknown });
    expect(worker.times(restart)).toBe(2);
  });

  test("tries again later when it cannot restart the connector immediately", async () => {
    worker.answer(status, failed);
    worker.answer(restart, [409]);
    expect(await run("restart-failed.sh")).toEqual({ code: 0, output: "" });
  });

  test("is not ready when it answers with an error", async () => {
    worker.answer("GET /", [500]);
    expect(await run("ready.sh")).toEqual({ code: 1, output: "the worker does not answer\n" });
  });

  test("is not ready when it does not answer", async () => {
    await worker.stop();
    expect(await run("ready.sh")).toEqual({ code: 1, output: "the worker does not answer\n" });
    expect((await run("check.sh")).output).toContain("the worker does not answer");
  });
});

test.each([
  ["has no routes yet", [404, '{"error_code":404,"message":"HTTP 404 Not Found"}']],
  ["has read the configuration, but no status", [200, "{}"]],
] as const)("a starting worker that %s does not call the connector unregistered", async (_, answer) => {
  worker.answer(status, [404, unknown]);
  worker.answer("GET /connectors/nx-debezium/config", answer);
  expect((await run("check.sh")).output).toMatch(
    /^failure: \[capture-stopped\] the worker is starting.* find-hanging on the topic nx-debezium-offsets/,
  );
});
