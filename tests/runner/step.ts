import { spawn } from "node:child_process";
import { createWriteStream, readFileSync } from "node:fs";
import { join } from "node:path";
import { finished } from "node:stream/promises";
import type { Problem } from "../../tools/local/preflight.ts";

/** How long something ran. */
export interface Duration {
  readonly name: string;
  readonly seconds: number;
}

/** Result of a step: numbers of passed, failed and skipped checks, and lines to show. */
export interface Outcome {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  /** Lines shown below the step: failures and names of skipped tests. */
  readonly shown: readonly string[];
  /** Names of what failed; missing if the step is a single check. */
  readonly failures?: readonly string[];
  /** Time of each test file; missing if the step is a single check. */
  readonly files?: readonly Duration[];
}

/** A step of `npm test`, shown as one line of its report. */
export interface Step {
  readonly name: string;
  /** Why this machine cannot run the step. */
  readonly problems?: readonly Problem[];
  /** Runs the step and writes its detailed output to the file `log`. */
  run(log: string): Promise<Outcome>;
}

/** Runs a step and reports it. Resolves with whether it passed. */
export type Perform = (step: Step) => Promise<boolean>;

/** Options of {@link run}. */
export interface RunOptions {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
  /** File for standard output and standard error; overwritten. */
  readonly log: string;
  /** Also prints the output while the command runs. @default false */
  readonly echo?: boolean;
  /** Lets the other programs of the tests have the processor first. @default false */
  readonly givesWay?: boolean;
  /** Also runs after an interruption. @default false */
  readonly cleansUp?: boolean;
}

/**
 * Priorities, as `nice` counts. The tests must give way, or they would starve the servers that they test. Most kernels count
 * them only within a session or cgroup: there, the weight of a cluster's cgroup sees to that.
 */
const PRIORITY = { tests: 10, givesWay: 19 };

/** Aborted when the user interrupts the tests: kills running commands and prevents further steps. */
export const interruption = new AbortController();

/** Runs a command and returns its exit code. Processes that it leaves behind are killed. */
export async function run(command: string, args: readonly string[], options: RunOptions): Promise<number> {
  const signal = options.cleansUp === true ? undefined : interruption.signal;
  signal?.throwIfAborted();
  const log = createWriteStream(options.log);
  const nice = ["nice", "-n", String(options.givesWay === true ? PRIORITY.givesWay : PRIORITY.tests)];
  const child = spawn("bash", [join(import.meta.dirname, "process-group.sh"), ...nice, command, ...args], {
    cwd: options.cwd,
    env: options.env ?? process.env,
    signal,
  });
  for (const stream of [child.stdout, child.stderr]) {
    stream.pipe(log, { end: false });
    if (options.echo === true) stream.pipe(process.stdout, { end: false });
  }
  const code = await new Promise<number>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (status) => {
      resolve(status ?? 1);
    });
  });
  log.end();
  await finished(log);
  return code;
}

/**
 * A step with one check, which passes if the command exits with 0. Otherwise shows the last lines of output. Gives way to
 * other programs.
 */
export function commandStep(name: string, command: string, args: readonly string[], cwd: string): Step {
  return {
    name,
    run: async (log) => verdict((await run(command, args, { cwd, log, givesWay: true })) === 0, log),
  };
}

export const passed: Outcome = { passed: 1, failed: 0, skipped: 0, shown: [] };

export const failed = (...shown: readonly string[]): Outcome => ({ passed: 0, failed: 1, skipped: 0, shown });

/** Outcome of a single check with its output in `log`. */
export const verdict = (hasPassed: boolean, log: string): Outcome => (hasPassed ? passed : failed(...tail(log)));

/** The last lines of a log. */
export function tail(log: string, lines = 60): string[] {
  return readFileSync(log, "utf8").trimEnd().split("\n").slice(-lines);
}

export function sumOf(outcomes: readonly Outcome[]): Required<Outcome> {
  const count = (field: "passed" | "failed" | "skipped") => outcomes.reduce((sum, each) => sum + each[field], 0);
  return {
    passed: count("passed"),
    failed: count("failed"),
    skipped: count("skipped"),
    shown: outcomes.flatMap(({ shown }) => shown),
    failures: outcomes.flatMap(({ failures = [] }) => failures),
    files: outcomes.flatMap(({ files = [] }) => files),
  };
}
