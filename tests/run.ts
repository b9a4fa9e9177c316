/** `npm test`: the end-to-end suites and the integration tests in turn, and beside the first suite the tiers without servers. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { shellWord } from "../components/settings/shell-word.ts";
import { cacheDirectory } from "../tools/launcher/cache-directory.ts";
import { targetOf, targetOption } from "../tools/launcher/pulumi/target.ts";
import { requireOneValue } from "../tools/launcher/terminal/option-values.ts";
import { screenReporter } from "../tools/launcher/terminal/report.ts";
import { UsageError } from "../tools/launcher/terminal/usage-error.ts";
import { checkout } from "../tools/launcher/versions.ts";
import { type Choice, choiceOf, fromRecordOf, type Tier } from "./runner/choice.ts";
import { requireUnused, runInContext } from "./runner/context.ts";
import { runSuite } from "./runner/e2e.ts";
import { runReleaseGate, runStale } from "./runner/from-record.ts";
import { integrationSteps } from "./runner/integration.ts";
import { linterSteps } from "./runner/linters.ts";
import { type Pass, passesFile, readPasses } from "./runner/passes.ts";
import { Recorder } from "./runner/recorder.ts";
import { type Part, Results } from "./runner/results.ts";
import { minutesOf } from "./runner/stale.ts";
import { commandStep, interruption, type Perform, type Step } from "./runner/step.ts";
import { unitSteps } from "./runner/unit.ts";
import { releaseGate, type Suite, suites } from "./suites.ts";

const logs = join(checkout, ".state", "test");

function lineOf(suite: Suite, passes: ReadonlyMap<string, Pass>): string {
  const { name, covers } = suite;
  const mark = releaseGate.includes(suite) ? "*" : " ";
  return `${mark} ${name.padEnd(24)}${String(minutesOf(suite, passes)).padStart(2)}  ${covers.join(", ")}`;
}

const help = (passes = readPasses(checkout)) => `Usage: npm test [-- rest | full | TIER... [NAME...]] [--keep] [-t TEXT]
       npm test -- e2e --context NAME [--stack local-production]
       npm test -- release
       npm test -- stale [--minutes N]

Without arguments, it runs the quick unit tests of the program and the policy pack, with the golden files.
They need only Node. A tier that this machine cannot run fails.

  rest         what else a change must pass: lint unit-slow linters integration e2e core production-gate
  full         all tiers with all suites
  release      the gate of a release: the suites marked with * below. It skips those that have passed with the current
               version and are not stale, so the same command resumes an interrupted run. Needs a clean commit
  stale        list the suites whose covered paths or test files have changed since their last pass, oldest first
  lint         formatting, ESLint, types. Needs only Node
  unit         unit tests and golden files. Needs only Node. Its halves are unit-quick and unit-slow
  linters      shellcheck, ruff, mypy, actionlint, promtool: from PATH, or downloaded on Debian as root
  integration  scripts and clients against real servers. Needs Debian and root
  e2e          the suites. Each but debezium-versions gets a new embedded cluster. Needs Debian and root. A NAME is a
               suite, a part of a file name in tests/e2e, or "policies"; after "production", a part of a file name in
               tests/e2e/production

  --context    deploy into this context of your kubeconfig with the default images, use every store, and remove all
               of it again. Needs kubectl, and a cluster without the layer's namespaces
  --stack      with --context: local (the shape of staging, the default) or local-production
  --keep       leave the last suite's cluster up. The next run with --keep uses it again, and updates its stack first
  -t, --test   only the end-to-end tests that have TEXT in their names: npm test -- e2e pooler --keep -t "password"
  --minutes    with stale: run the listed suites in turn, but start only those that are expected to end in this time
  --help       this text

Suites, their minutes on two cores, and what they cover:
${suites.map((suite) => lineOf(suite, passes)).join("\n")}

Suite production-gate starts a production layer and sends data through each store. It runs only if it is named.

When a whole suite passes on a new cluster, from a clean commit and outside CI, it is recorded in ${passesFile}.

Logs are in .state/test/. The exit code is 0 if nothing failed.
`;

const omitted = [
  "These were the quick unit tests. Lint and the slow unit tests also need only Node: npm test -- lint unit-slow",
  "To run all the rest, with real servers and clusters, on Debian as root: npm test -- rest",
];

async function main(args: readonly string[]): Promise<number> {
  const { values, positionals, tokens } = parseArgs({
    args: [...args],
    allowPositionals: true,
    tokens: true,
    options: {
      help: { type: "boolean", short: "h" },
      keep: { type: "boolean" },
      minutes: { type: "string" },
      test: { type: "string", short: "t" },
      context: { type: "string" },
      stack: { type: "string" },
    },
  });
  if (values.help === true) {
    process.stdout.write(help());
    return 0;
  }
  requireOneValue(tokens);
  const { keep = false, test: only, context, stack } = values;
  const fromRecord = fromRecordOf(positionals, values);
  const choice: Choice = fromRecord === undefined ? choiceOf(positionals, only) : { tiers: [], suites: [] };
  if (context === undefined ? stack !== undefined : positionals.join() !== "e2e" || keep)
    throw new UsageError("On a cluster of your own, the command is: npm test -- e2e --context NAME [--stack STACK]");

  // Hundreds of tests start Node with the same modules.
  process.env["NODE_COMPILE_CACHE"] ??= join(cacheDirectory(), "node-compile-cache");
  mkdirSync(logs, { recursive: true });
  const report = screenReporter(logs);
  const print = (line: string) => void process.stdout.write(`${line}\n`);
  const newRecorder = () => new Recorder({ root: checkout, env: process.env, print });
  const suiteParts = (recorder: Recorder) =>
    choice.suites.map((suite): Part => {
      const options = { report, only, keep: keep && suite === choice.suites.findLast((each) => "stack" in each) };
      const run = recorder.recording(suite, options, (perform) => runSuite(suite, options, perform));
      return { words: ["e2e", suite.name], run };
    });
  const onClusters: Part[] = [];
  if (context !== undefined) onClusters.push(await contextPart(context, stack));
  else if (choice.suites.length > 0) onClusters.push(...suiteParts(newRecorder()));
  // Ctrl-C arrives more than once, since npm and the launcher pass it on. None may cut the cleanup short.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => interruption.abort());
  const results = new Results({ logs, print });
  if (fromRecord !== undefined) {
    const runOf = (suite: Suite) => (perform: Perform) => runSuite(suite, { report, keep: false }, perform);
    const runner = { root: checkout, print, recorder: newRecorder(), results, runOf };
    return fromRecord.command === "release" ? runReleaseGate(runner) : runStale(runner, fromRecord.minutes);
  }
  const chosen = (...tiers: readonly LocalTier[]) => tiers.filter((tier) => choice.tiers.includes(tier)).map(tierPart);
  // A suite waits for much of its time, so the tiers that only compute run beside it.
  const lanes = [onClusters.slice(0, 1), chosen("lint", "linters"), chosen("unit-quick", "unit-slow")];
  await Promise.all(lanes.map((parts) => results.runInTurn(parts)));
  // The others have deadlines, and on two cores a starting layer starves them until they time out.
  await results.runInTurn([...chosen("integration"), ...onClusters.slice(1)]);
  return results.summarize(positionals.length === 0 ? omitted : []);
}

async function contextPart(context: string, stack: string | undefined): Promise<Part> {
  const target = { ...targetOf({ context, stack }), context };
  await requireUnused(target);
  return {
    words: ["e2e", ...targetOption(target).map(shellWord)],
    run: (perform) => runInContext(target, screenReporter(logs), perform),
  };
}

type LocalTier = Exclude<Tier, "e2e">;

const tierPart = (tier: LocalTier): Part => ({
  words: [tier],
  run: async (perform) => {
    for (const step of stepsOf[tier]()) await perform(step);
  },
});

const npmStep = (name: string, program: string, ...args: string[]): Step =>
  commandStep(name, process.execPath, [join(checkout, "node_modules", program), ...args], checkout);

const typesStep = (name: string, project: string): Step =>
  npmStep(
    name,
    "@typescript/native/bin/tsc",
    "-p",
    project,
    "--incremental",
    "--tsBuildInfoFile",
    join(logs, `${name}.tsbuildinfo`),
  );

const stepsOf: Record<LocalTier, () => readonly Step[]> = {
  lint: () => [
    typesStep("types", "."),
    typesStep("types of the policies", "policies"),
    npmStep("formatting", "prettier/bin/prettier.cjs", "--check", "--cache", "--cache-strategy=content", "."),
    // Its cache would pass a file whose imports have changed their types.
    npmStep("ESLint", "eslint/bin/eslint.js", "--max-warnings=0", "."),
  ],
  "unit-quick": () => unitSteps("quick"),
  "unit-slow": () => unitSteps("slow"),
  linters: () => linterSteps(checkout),
  integration: () => integrationSteps(checkout, cacheDirectory()),
};

process.exitCode = await main(process.argv.slice(2));
