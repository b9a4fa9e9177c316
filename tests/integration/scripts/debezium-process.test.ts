import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess, ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import { commit, elapse, folder, logged, read, run, running, scripts, status, worker } from "./debezium-pod.ts";

describe("a worker's process", () => {
  let process: ChildProcess;
  const runs = () => process.exitCode === null && process.signalCode === null;
  const killed = async () => {
    if (runs()) await once(process, "close");
    return process.signalCode;
  };

  beforeEach(() => {
    worker.answer(status, running);
    commit(1);
    process = spawn("sleep", ["60"]);
    writeFileSync(path.join(folder, "worker.pid"), `${String(process.pid)}\n`);
  });
  afterEach(() => {
    process.kill();
  });

  test("ends with a task that did not stop in time, and only then", async () => {
    const error = (text: string) => {
      appendFileSync(path.join(folder, "problems.log"), `2026-01-01 00:00:00,000 ERROR ${text}\n`);
    };
    error("Graceful shutdown of something else");
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(runs()).toBe(true);
    error("Graceful stop of task nx-debezium-0 failed.");
    commit(2);
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(await killed()).toBe("SIGKILL");
    expect(logged()).toBe("a task did not stop in time: the worker restarts\n");
    expect(read("problems.log")).toBe("");
  });

  test("ends as a leader that has lost its right to write the configuration", async () => {
    const error = "Cannot produce to config topic without claiming write privileges first";
    writeFileSync(path.join(folder, "problems.log"), `java.lang.IllegalStateException: ${error}\n`);
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(await killed()).toBe("SIGKILL");
  });

  /** Probes until just before the end of the first minute without progress, with these lines in the log. */
  async function stallAfter(steps: readonly string[]): Promise<void> {
    writeFileSync(path.join(folder, "pauses.log"), steps.map((step) => `2026-01-01 00:00:00,000 ${step}\n`).join(""));
    await run("probe.sh");
    elapse(59);
    await run("probe.sh");
    expect(runs()).toBe(true);
    elapse(1);
  }
  const [pause, starting, ended] = ["Streaming will now pause", "Starting snapshot", "Snapshot ended with a result"];

  test.each([[[pause]], [[pause, starting, ended]], [[pause, starting, "Error while executing requested snapshot"]]])(
    "ends when streaming stays paused without a snapshot, after %j",
    async (steps) => {
      await stallAfter(steps);
      await run("probe.sh");
      expect(await killed()).toBe("SIGKILL");
      expect(logged()).toBe("a blocking snapshot did not begin: the worker restarts\n");
      expect(read("pauses.log")).toBe("");
    },
  );

  test.each([[[pause, starting]], [[starting, ended, "Streaming resumed"]], [[starting, "Context created", ended]]])(
    "is only not ready when nothing gets through after %j",
    async (steps) => {
      await stallAfter(steps);
      expect((await run("probe.sh")).code).toBe(1);
      expect(logged()).toBe("");
    },
  );

  /** The kernel's list of connections, with one to the port after so many retransmissions. */
  const connect = (file: string, repeated: number, port = 5432, state = "01") => {
    const hex = (number: number, digits: number) => number.toString(16).toUpperCase().padStart(digits, "0");
    const ip = file === "tcp" ? "0B00000A" : "0000000000000000FFFF00000B00000A";
    const timer = `${repeated > 0 ? "01" : "00"}:0000012C ${hex(repeated, 8)}`;
    const line = `   0: ${ip}:9C40 ${ip}:${hex(port, 4)} ${state} 00000033:00000000 ${timer}  1001        0 8231 2\n`;
    writeFileSync(
      path.join(folder, file),
      `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when\n${line}`,
    );
  };

  test.each([
    ["tcp", 6],
    ["tcp6", 16],
  ])("ends when the database's machine does not acknowledge packets (%s, %i times)", async (file, repeated) => {
    const dead = "the connection to PostgreSQL is dead, because the primary's machine is lost or cut off";
    connect(file, repeated);
    expect((await run("check.sh")).output).toContain(`${dead}. The worker restarts in a moment; no change got through`);
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(await killed()).toBe("SIGKILL");
    expect(logged()).toBe(`${dead}: the worker restarts\n`);
  });

  test.each<[string, Parameters<typeof connect>]>([
    ["a packet is late", ["tcp", 5]],
    ["the server is slow, but its machine acknowledges", ["tcp", 0]],
    ["the primary is away, and a new connection is not open yet", ["tcp", 6, 5432, "02"]],
    ["a Kafka broker is lost", ["tcp", 9, 9092]],
  ])("goes on when %s", async (_, connection) => {
    connect(...connection);
    expect(await run("probe.sh")).toEqual({ code: 0, output: "" });
    expect(runs()).toBe(true);
  });
});

describe("the start", () => {
  let pod: ChildProcessWithoutNullStreams;
  const start = (command: string) => {
    const env = { ...process.env, PROCESS: path.join(folder, "worker.pid") };
    pod = spawn("sh", [path.join(scripts, "start.sh"), "sh", "-c", command], { env, detached: true });
    return pod;
  };
  afterEach(() => {
    // Whatever a failed test left running.
    if (pod.pid !== undefined) spawnSync("pkill", ["-KILL", "-g", String(pod.pid)]);
  });

  test("lets the worker stop in its own time, and ends with its exit code", async () => {
    const child = start("trap 'echo stops; exit 7' TERM; echo runs; while :; do :; done");
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    expect((await lines.next()).value).toBe("runs");
    const ended = once(child, "close");
    child.kill("SIGTERM");
    expect((await lines.next()).value).toBe("stops");
    expect(await ended).toEqual([7, null]);
  });

  test("ends when the worker is killed", async () => {
    const child = start("kill -KILL $$");
    expect(await once(child, "close")).toEqual([137, null]);
  });
});
