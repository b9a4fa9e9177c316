import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { type Duration, failed, type Outcome, type RunOptions, run, tail } from "./step.ts";

/** The fields of jest's `--json` report that are used here. */
interface JestReport {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  /** Test files that failed to load and therefore have no tests. */
  readonly numRuntimeErrorTestSuites: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    /** Milliseconds since 1970. */
    readonly startTime: number;
    readonly endTime: number;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

/** Options of {@link runJest}. */
export interface JestOptions extends RunOptions {
  /** Configuration file, relative to `cwd`. */
  readonly config: string;
  /** Additional arguments: options and regular expressions for paths of test files. */
  readonly args?: readonly string[];
  /** Runs only the tests that have this text in their names. */
  readonly only?: string;
  /** A command that runs jest, which it gets as its last arguments. */
  readonly wrapper?: readonly string[];
}

/** The only tests that may be skipped: they need Strimzi's definitions, which the tests do not download. */
const mayBeSkipped = /\bBANA_CRDS\b/;

/**
 * Runs jest and counts its tests. Whatever keeps tests from running counts as a failure: a file that fails to load, a
 * missing report, a test that is skipped without need.
 */
export async function runJest(options: JestOptions): Promise<Outcome> {
  const { cwd, config, log, only, wrapper = [] } = options;
  const file = `${log}.json`;
  rmSync(file, { force: true });
  const [program = "", ...args] = [
    ...wrapper,
    ...[process.execPath, join(cwd, "node_modules", "jest", "bin", "jest.js")],
    ...["--config", config, "--json", `--outputFile=${file}`],
    ...(only === undefined ? [] : [`--testNamePattern=${escaped(only)}`]),
    ...(options.args ?? []),
  ];
  const code = await run(program, args, options);
  if (!existsSync(file))
    return { passed: 0, failed: 1, skipped: 0, shown: ["jest did not write a report", ...tail(log)] };
  return outcomeOf(JSON.parse(readFileSync(file, "utf8")) as JestReport, code, options);
}

/** Fails the outcome of these files if `only` has selected none of their tests. */
export const unlessEmpty = (outcome: Outcome, files: readonly string[], only?: string): Outcome =>
  only !== undefined && outcome.passed + outcome.failed === 0
    ? failed(`no test in ${files.join(", ")} has "${only}" in its name`)
    : outcome;

const escaped = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");

function outcomeOf(report: JestReport, code: number, { cwd, echo, only }: JestOptions): Outcome {
  const messages = report.testResults.filter((file) => file.message !== "").map((file) => file.message);
  // Those without the text of `only` count as skipped, too.
  const skipped = only === undefined ? skippedTests(report) : [];
  const allowed = skipped.filter((name) => mayBeSkipped.test(name));
  const needless = skipped.filter((name) => !mayBeSkipped.test(name));
  const failures = report.numFailedTests + report.numRuntimeErrorTestSuites;
  const problems = needless.map((name) => `skipped, which only tests that need BANA_CRDS may be: ${name}`);
  // jest also fails without a failed test, for example if it finds no test file
  if (failures === 0 && code !== 0) problems.push(`jest exited with code ${code}`);
  return {
    passed: report.numPassedTests,
    failed: failures + problems.length,
    skipped: allowed.length,
    shown: [...(echo === true ? [] : messages), ...problems, ...allowed.map((name) => `skipped: ${name}`)],
    failures: [...report.testResults.flatMap((file) => failuresOf(file, cwd)), ...problems],
    files: report.testResults.map((file) => durationOf(file, cwd)),
  };
}

type TestFile = JestReport["testResults"][number];

const nameOf = ({ name }: TestFile, cwd: string): string => relative(cwd, name).replace(/\.test\.\w+$/, "");

const durationOf = (file: TestFile, cwd: string): Duration => ({
  name: nameOf(file, cwd),
  seconds: (file.endTime - file.startTime) / 1000,
});

/** The failed tests of a file, or the file itself if it failed outside its tests. */
function failuresOf(file: TestFile, cwd: string): string[] {
  const tests = file.assertionResults.filter(({ status }) => status === "failed");
  if (tests.length === 0) return file.message === "" ? [] : [nameOf(file, cwd)];
  return tests.map(({ fullName }) => `${nameOf(file, cwd)}: ${fullName}`);
}

/** Names of the tests that did not run. */
const skippedTests = (report: JestReport): string[] =>
  report.testResults
    .flatMap((file) => file.assertionResults)
    .filter(({ status }) => status === "pending" || status === "todo")
    .map(({ fullName }) => fullName);
