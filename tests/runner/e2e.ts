/** Runs a suite on an embedded cluster. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { clusterOptions, type Environment, prepare } from "../../tools/launcher/pulumi/environment.ts";
import { chooseNodes, nodesOf } from "../../tools/launcher/pulumi/nodes.ts";
import { mandatoryPolicies } from "../../tools/launcher/pulumi/policy-pack.ts";
import { stateDirectory } from "../../tools/launcher/pulumi/target.ts";
import type { ScreenReporter } from "../../tools/launcher/terminal/report.ts";
import { checkout, projectDirectory } from "../../tools/launcher/versions.ts";
import { type ClusterOptions, stop } from "../../tools/local/index.ts";
import { clusterId, readSpec } from "../../tools/local/node/spec.ts";
import { platformProblem } from "../../tools/local/preflight.ts";
import { readStatus } from "../../tools/local/supervisor/status.ts";
import { eventually } from "../support/eventually.ts";
import type { Suite } from "../suites.ts";
import { allSchemas, setAll } from "../suites/settings.ts";
import { difference, type HostState, hostState, packetFilterRules, processesOf } from "./host.ts";
import { connectorStep } from "./integration.ts";
import { clusterProblems } from "./machine.ts";
import { filesStep, plainEnvironment, pulumiStep, writeSession } from "./on-stack.ts";
import { type Outcome, passed, type Perform, run, verdict } from "./step.ts";

/** The states of the tests by stack. `npm start` has others, and so other clusters. */
const states = { local: "e2e", "local-production": "e2e-production" } as const;

export interface SuiteOptions {
  readonly report: ScreenReporter;
  /** Uses the cluster that an earlier run has kept, and keeps it running at the end. */
  readonly keep: boolean;
  /** Runs only the tests that have this text in their names. */
  readonly only?: string;
}

/** Creates a cluster, runs the suite's files on it, removes it, and verifies that nothing remains. */
export async function runSuite(suite: Suite, { report, keep, only }: SuiteOptions, perform: Perform): Promise<void> {
  if (suite.stack === undefined) return void (await perform(connectorStep(checkout, `${suite.name}: tests`, only)));
  const target = { name: states[suite.stack], stack: suite.stack };
  const { nodes = 1 } = suite;
  const cluster = clusterOptions(target.name, report);
  if (platformProblem(process.platform, process.getuid?.()) === undefined) {
    // Before the check of the machine: clusters of earlier runs take memory and disk space.
    const reused = keep && suite.startsEmpty !== true && nodesOf(target) === nodes ? target.name : undefined;
    for (const name of Object.values(states)) if (name !== reused) await stop(clusterOptions(name, report));
  }
  const problems = existsSync(stateDirectory(target.name)) ? [] : await clusterProblems();
  let started: { readonly before: HostState; readonly environment: Environment } | undefined;
  try {
    const isReady = await perform({
      name: `${suite.name}: embedded cluster`,
      problems,
      run: async (log) => {
        await chooseNodes(target, nodes);
        started = { before: hostState(), environment: await prepare(target, report, { tests: true }) };
        writeSession(started.environment);
        return configure(suite, started.environment, log);
      },
    });
    if (!isReady || started === undefined) return;
    const { before, environment } = started;
    const up = pulumiStep(`${suite.name}: pulumi up`, environment, ["up", ...mandatoryPolicies]);
    if (suite.startsEmpty !== true && !(await perform(up))) return;
    await perform(filesStep(`${suite.name}: tests`, environment, suite.files, only));
    if (keep) return;
    const verify = async (log: string) => verifyCleanup(cluster, before, log, { interrupts: suite.name === "core" });
    await perform({ name: `${suite.name}: host cleanup`, run: verify });
  } finally {
    // Also if the tests are interrupted. No-op if the cluster is already removed.
    if (!keep && problems.length === 0) await stop(cluster);
  }
}

async function configure(suite: Suite, environment: Environment, log: string): Promise<Outcome> {
  const values = { ...(!suite.hasDefaultCapture && allSchemas), ...suite.settings };
  if (Object.keys(values).length === 0) return passed;
  const options = { cwd: projectDirectory, env: plainEnvironment(environment), log };
  return verdict((await run("pulumi", setAll(values), options)) === 0, log);
}

/** Stops the cluster, if asked after a first attempt that is killed, and checks that nothing of it remains on the host. */
async function verifyCleanup(
  cluster: ClusterOptions,
  before: HostState,
  log: string,
  { interrupts = false },
): Promise<Outcome> {
  const { stateDir } = cluster;
  const id = clusterId(stateDir);
  const { nodeRootfs } = readSpec(stateDir).artifacts;
  if (interrupts) await interruptDown(stateDir);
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
async function interruptDown(stateDir: string): Promise<void> {
  const command = [join(checkout, "tools", "launcher", "main.ts"), "down", "--state", basename(stateDir)];
  const down = spawn(process.execPath, command, { stdio: "ignore" });
  const ended = once(down, "close");
  await eventually(() => readStatus(stateDir)?.phase === "stopping", { interval: 0.05 });
  down.kill("SIGKILL");
  await ended;
}
