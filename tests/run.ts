/** `npm test`: formatting, lint, types, shell scripts and unit tests, and beside them end-to-end tests on embedded clusters. */
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { cacheDirectory } from "../tools/launcher/cache-directory.ts";
import { wasShown } from "../tools/launcher/terminal/report.ts";
import { alertRulesStep } from "./runner/alert-rules.ts";
import { busyboxStep, onAlpine } from "./runner/busybox.ts";
import { partsOf } from "./runner/choice.ts";
import { endToEndSuites } from "./runner/e2e.ts";
import { runJest } from "./runner/jest.ts";
import { shellcheckStep } from "./runner/shellcheck.ts";
import { commandStep, type Duration, interruption, type Outcome, type Step } from "./runner/step.ts";
import { timesOf } from "./runner/times.ts";

const checkout = resolve(import.meta.dirname, "..");
const logs = join(checkout, ".state", "test");

const help = `Usage: npm test [-- full | [lint] [unit] [e2e [NAME...]]] [--keep] [-t TEXT]

Without arguments: lint, unit, and the end-to-end tests of tests/core.ts.

  full        everything: lint, unit, and all end-to-end tests
  lint        formatting, lint, types, shell scripts
  unit        unit tests and golden files; those of shell scripts in the shell of their image
  e2e         end-to-end tests on embedded clusters of their own: those of stack local and of the policy pack, then
              those of stack local-production. Parts of file names in tests/e2e choose among the first, "policies"
              those of the policy pack; "production [NAME...]" those in tests/e2e/production

  --keep      leave the cluster of the end-to-end tests up at the end (the last one, if there are several). The next
              run with --keep uses it again, and updates its stack first; a run without --keep removes it
  -t, --test  only the end-to-end tests that have TEXT in their names: npm test -- e2e redis --keep -t "password"
  --help      this text

Logs lie in .state/test/. The exit code is 0 when everything ran and nothing failed; the last line says how much passed
and failed.
`;

async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      help: { type: "boolean", short: "h" },
      keep: { type: "boolean", default: false },
      test: { type: "string", short: "t" },
    },
  });
  if (values.help === true) {
    process.stdout.write(help);
    return 0;
  }
  const { keep, test: only } = values;
  const wanted = partsOf(positionals, only);

  mkdirSync(logs, { recursive: true });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => interruption.abort());
  const begun = performance.now();
  const totals = { passed: 0, failed: 0, skipped: 0 };
  const parts: Duration[] = [];
  const atEnd: string[] = [];
  const count = async (step: Step): Promise<void> => {
    const outcome = await report(step);
    totals.passed += outcome.passed;
    totals.failed += outcome.failed;
    totals.skipped += outcome.skipped;
    if (outcome.atEnd !== undefined) atEnd.push(outcome.atEnd);
    const { files = [{ name: "", seconds: outcome.seconds }] } = outcome;
    parts.push(...files.map(({ name, seconds }) => ({ name: `${step.name} ${name}`.trim(), seconds })));
  };
  /** Runs steps one after the other, and those of one list side by side. */
  const inTurn = async (group: string, steps: Steps): Promise<void> => {
    for await (const together of reported(group, steps)) {
      if (interruption.signal.aborted) break;
      await Promise.all(together.map(count));
    }
  };
  const [firstSuite, ...otherSuites] =
    wanted.e2e === undefined ? [] : endToEndSuites({ checkout, logs, choice: wanted.e2e, keep, only });
  const computing = Promise.all([
    wanted.unit && inTurn("unit", stepsOf.policies),
    (async () => {
      if (wanted.lint) await inTurn("lint", stepsOf.lint);
      if (wanted.unit) await inTurn("unit", stepsOf.unit);
    })(),
  ]);
  const endToEnd = firstSuite === undefined ? computing : inTurn("e2e", firstSuite);
  // End-to-end tests wait for much of their time, so others run beside them: those that only compute, or another suite.
  await Promise.race([computing, endToEnd]);
  for (const suite of otherSuites) await inTurn("e2e", suite);
  await Promise.all([computing, endToEnd]);
  process.stdout.write(`${[...timesOf((performance.now() - begun) / 1000, parts), ...atEnd].join("\n")}\n`);
  const skipped = totals.skipped > 0 ? `, ${totals.skipped} skipped` : "";
  process.stdout.write(`${totals.passed} passed, ${totals.failed} failed${skipped}\n`);
  return totals.failed === 0 && !interruption.signal.aborted ? 0 : 1;
}

const node = process.execPath;
const tool = (...path: string[]): string => join(checkout, "node_modules", ...path);

const jestStep = (name: string, config: string, ...args: string[]): Step => ({
  name,
  run: (log) => runJest({ cwd: checkout, config, args, log, givesWay: true }),
});

type Steps = Iterable<readonly Step[]> | AsyncIterable<readonly Step[]>;

const stepsOf: Record<"lint" | "unit" | "policies", Steps> = {
  // Each of these programs uses one core.
  lint: [
    [
      commandStep("formatting", node, [tool("prettier", "bin", "prettier.cjs"), "--check", "."], checkout),
      commandStep("lint", node, [tool("eslint", "bin", "eslint.js"), "--max-warnings=0", "."], checkout),
      commandStep("types", node, [tool("typescript", "bin", "tsc"), "-p", "."], checkout),
      commandStep("types of the policies", node, [tool("typescript", "bin", "tsc"), "-p", "policies"], checkout),
      shellcheckStep(checkout, cacheDirectory()),
    ],
  ],
  unit: [
    [jestStep("unit tests", "tests/jest.config.mjs", `--testPathIgnorePatterns=${onAlpine}`)],
    [busyboxStep(checkout, cacheDirectory())],
    [alertRulesStep(checkout, cacheDirectory())],
  ],
  policies: [[jestStep("unit tests of the policies", "policies/jest.config.mjs")]],
};

/** The steps, and one more that fails where the next step cannot even be told: the last line is written in any case. */
async function* reported(group: string, steps: Steps): AsyncGenerator<readonly Step[]> {
  try {
    yield* steps;
  } catch (error) {
    const reason = error instanceof Error ? error : new Error(String(error));
    yield [{ name: `steps of ${group}`, run: () => Promise.reject(reason) }];
  }
}

/** Why a step did not come to a result; empty where that has been shown already. */
function explanation(error: unknown): string[] {
  if (interruption.signal.aborted) return ["interrupted"];
  if (wasShown(error)) return [];
  return [error instanceof Error ? (error.stack ?? error.message) : String(error)];
}

/** Runs a step, and shows its result and time, and whatever of it the reader has to see. */
async function report(step: Step): Promise<Outcome & { readonly seconds: number }> {
  const log = join(logs, `${step.name.replaceAll(/\W+/g, "-")}.log`);
  const begun = performance.now();
  const outcome = await step.run(log).catch((error: unknown) => ({
    passed: 0,
    failed: 1,
    skipped: 0,
    shown: explanation(error),
  }));
  const seconds = (performance.now() - begun) / 1000;
  const verdict = outcome.failed > 0 ? "FAILED" : outcome.passed > 0 ? "ok" : "skipped";
  const tests = outcome.passed + outcome.failed > 1 ? ` (${outcome.passed} passed, ${outcome.failed} failed)` : "";
  process.stdout.write(`${verdict.padEnd(8)}${seconds.toFixed(1).padStart(7)} s  ${step.name}${tests}\n`);
  for (const line of outcome.shown) process.stdout.write(`    ${line.replaceAll("\n", "\n    ")}\n`);
  if (outcome.failed > 0 && existsSync(log)) process.stdout.write(`    log: ${log}\n`);
  return { ...outcome, seconds };
}

process.exitCode = await main(process.argv.slice(2));
