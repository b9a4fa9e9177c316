import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import {
  clusterOptions,
  type Environment,
  prepare,
  pulumiEnvironment,
} from "../../tools/launcher/pulumi/environment.ts";
import { mandatoryPolicies } from "../../tools/launcher/pulumi/policy-pack.ts";
import { stateDirectory, type Target } from "../../tools/launcher/pulumi/target.ts";
import { type ScreenReporter, screenReporter } from "../../tools/launcher/terminal/report.ts";
import { type ClusterOptions, status, stop } from "../../tools/local/index.ts";
import { clusterId, readSpec } from "../../tools/local/node/spec.ts";
import { platformProblem, preflight } from "../../tools/local/preflight.ts";
import { readStatus } from "../../tools/local/supervisor/status.ts";
import { eventually } from "../e2e/support/eventually.ts";
import { type Session, sessionVariable } from "../e2e/support/session.ts";
import type { Choice } from "./choice.ts";
import { difference, type HostState, hostState, packetFilterRules, processesOf } from "./host.ts";
import { runJest } from "./jest.ts";
import { type Selection, skippedStep } from "./skipped.ts";
import { type Outcome, type Step, verdict } from "./step.ts";

/** Regular expression for the path of a test file; the folder is in jest's configuration. */
const pathOf = (name: string): string => `/${name}.test.ts$`;

/** The file whose first test brings the stack up. */
const provision = pathOf("provision");

/** The policy pack's tests. */
const policyTests: Selection = { config: "policies/jest.e2e.config.mjs" };

/** The stacks of the tests. `npm start` has other states, and so other clusters. */
const targets = {
  local: { name: "e2e", stack: "local" },
  production: { name: "e2e-production", stack: "local-production" },
} as const satisfies Record<string, Target>;

/** Options of the end-to-end tests. */
export interface EndToEndOptions {
  readonly checkout: string;
  /** Folder of the logs. */
  readonly logs: string;
  readonly choice: Choice;
  /** Uses the last suite's cluster again if an earlier run has kept it, and keeps it running at the end. */
  readonly keep: boolean;
  /** Runs only the tests that have this text in their names. */
  readonly only?: string;
}

/** Steps that run side by side. */
type Together = readonly Step[];

/** Tests that share one cluster. */
interface Suite {
  readonly target: Target;
  readonly selections: readonly Selection[];
}

/**
 * The end-to-end tests by stack, to run side by side or one after the other: each suite creates a cluster, runs jest on
 * it, removes the cluster and verifies that nothing remains. On a machine that cannot host a cluster, a single step
 * fails, and reports every test as skipped, by name.
 */
export function endToEndSuites(options: EndToEndOptions): readonly AsyncGenerator<Together>[] {
  const { checkout, logs, choice, keep, only } = options;
  const report = screenReporter(logs);
  const suites = suitesOf(choice);
  const kept = keep ? suites.at(-1) : undefined;
  let preparation: Promise<Step | undefined> | undefined;
  return suites.map(async function* (suite, index) {
    const skipped = await (preparation ??= prepareMachine(checkout, report, suites, kept));
    if (skipped === undefined) yield* suiteSteps(suite, { checkout, report, keep: suite === kept, only });
    else if (index === 0) yield [skipped];
  });
}

function suitesOf({ local, policies, production }: Choice): Suite[] {
  const onLocal = [
    ...(local === undefined ? [] : [{ config: "tests/jest.e2e.config.mjs", args: local.map(pathOf) }]),
    // They end long before the first test that stops the node.
    ...(policies ? [policyTests] : []),
  ];
  const onProduction =
    production === undefined ? [] : [{ config: "tests/jest.production.config.mjs", args: production.map(pathOf) }];
  return [
    { target: targets.local, selections: onLocal },
    { target: targets.production, selections: onProduction },
  ].filter(({ selections }) => selections.length > 0);
}

/**
 * Removes the clusters of earlier runs, except for that of the suite `kept`. Returns the step to run instead of the tests if
 * this machine cannot host them.
 */
async function prepareMachine(
  checkout: string,
  report: ScreenReporter,
  suites: readonly Suite[],
  kept: Suite | undefined,
): Promise<Step | undefined> {
  if (platformProblem(process.platform, process.getuid?.()) === undefined) {
    // Before the check: they take memory and disk space that the tests need.
    for (const target of Object.values(targets)) {
      if (target !== kept?.target) await stop(clusterOptions(target.name, report));
    }
    const runs =
      kept !== undefined && (await status({ stateDir: stateDirectory(kept.target.name) })).state === "running";
    if (runs) return undefined;
  }
  const selections = suites.flatMap((suite) => suite.selections);
  return skippedStep(checkout, await preflight(stateDirectory(targets.local.name)), selections);
}

async function* suiteSteps(
  { target, selections }: Suite,
  { checkout, report, keep, only }: Pick<EndToEndOptions, "checkout" | "keep" | "only"> & { report: ScreenReporter },
): AsyncGenerator<Together> {
  const cluster = clusterOptions(target.name, report);
  const before = hostState();
  try {
    let environment: Environment | undefined;
    yield [
      {
        name: `start the embedded cluster for stack ${target.stack}`,
        run: async () => {
          environment = await prepare(target, report, { tests: true });
          return passed;
        },
      },
    ];
    if (environment === undefined) return;
    const jest = await jestOn(environment, checkout);
    const onStack = selections.find((selection) => selection !== policyTests);
    if (onStack !== undefined && (only !== undefined || !onStack.args?.includes(provision))) {
      let outcome: Outcome | undefined;
      const name = `bring up stack ${target.stack}`;
      const up = { ...onStack, args: [provision], only: "comes up" };
      yield [{ name, run: async (log) => (outcome = await jest(up, log)) }];
      if (outcome?.failed !== 0) return;
    }
    // Side by side: the tests of the policy pack have separate namespaces.
    yield selections.map((selection) => ({
      name: `end-to-end tests of ${selection === policyTests ? "the policy pack" : `stack ${target.stack}`}`,
      run: async (log) => jest({ ...selection, only }, log),
    }));
    if (!keep) {
      const name = `host cleanup after stack ${target.stack}`;
      yield [{ name, run: async (log) => verifyCleanup(checkout, cluster, before, log) }];
    }
  } finally {
    // Also if the tests are interrupted. No-op if the cluster is already removed.
    if (!keep) await stop(cluster);
  }
}

/** The function that runs tests on this cluster. */
async function jestOn(
  environment: Environment,
  checkout: string,
): Promise<(selection: Selection, log: string) => Promise<Outcome>> {
  const session = join(environment.stateDir, "session.json");
  writeFileSync(session, JSON.stringify(await sessionOf(environment, checkout), undefined, 2));
  return async (selection, log) => {
    const ofPolicies = selection.config === policyTests.config;
    const env = ofPolicies ? plainEnvironment(environment) : { ...process.env, [sessionVariable]: session };
    return runJest({ ...selection, cwd: checkout, env, log, echo: true, givesWay: ofPolicies });
  };
}

/** Stops the cluster after a first, killed attempt, and checks that nothing of it remains on the host. */
async function verifyCleanup(
  checkout: string,
  cluster: ClusterOptions,
  before: HostState,
  log: string,
): Promise<Outcome> {
  const { stateDir } = cluster;
  const id = clusterId(stateDir);
  const { nodeRootfs } = readSpec(stateDir).artifacts;
  await interruptDown(checkout, stateDir);
  await stop(cluster);
  const remains = [
    ...difference(before, hostState(), id),
    ...processesOf(id, stateDir),
    ...packetFilterRules(nodeRootfs),
    ...[stateDir, `${stateDir}.removed`].filter((path) => existsSync(path)).map((path) => `path ${path}`),
  ];
  writeFileSync(log, `${remains.join("\n")}\n`);
  return verdict(remains.length === 0, log);
}

/** Starts `npm run down` and kills it while the cluster is stopping. */
async function interruptDown(checkout: string, stateDir: string): Promise<void> {
  const command = [join(checkout, "tools", "launcher", "main.ts"), "down", "--state", basename(stateDir)];
  const down = spawn(process.execPath, command, { stdio: "ignore" });
  const ended = once(down, "close");
  await eventually(() => readStatus(stateDir)?.phase === "stopping", { interval: 0.05 });
  down.kill("SIGKILL");
  await ended;
}

const passed: Outcome = { passed: 1, failed: 0, skipped: 0, shown: [] };

/** Variables that only say where the stack is, as those of a user's shell do, and keep Pulumi off the internet. */
const ofUsers = /^PULUMI_(BACKEND_URL|CONFIG_PASSPHRASE_FILE|HOME|OPTION_CONFIG_FILE|SKIP_UPDATE_CHECK|STACK)$/;

/** The environment of plain Pulumi: without the variables with which the launcher changes how Pulumi works. */
const plainEnvironment = (environment: Environment): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(pulumiEnvironment(environment)).filter(
      ([name]) => !name.startsWith("PULUMI_") || ofUsers.test(name),
    ),
  );

/** The environment in serializable form, for the test processes. */
async function sessionOf(environment: Environment, checkout: string): Promise<Session> {
  const { stateDir, configFile } = environment;
  const { pid, cluster } = await status({ stateDir });
  if (pid === undefined || cluster === undefined) throw new Error("the embedded cluster is no longer running");
  const pulumi = { command: "pulumi", env: plainEnvironment(environment) };
  return { cluster, checkout, stateDir, configFile, node: pid, pulumi, mandatoryPolicies };
}
