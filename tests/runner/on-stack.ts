/** Steps that work on a prepared stack, in any cluster. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type Environment, pulumiEnvironment } from "../../tools/launcher/pulumi/environment.ts";
import { liveLocks } from "../../tools/launcher/pulumi/locks.ts";
import { project } from "../../tools/launcher/pulumi/stack-files.ts";
import { checkout, projectDirectory } from "../../tools/launcher/versions.ts";
import { type Session, sessionVariable } from "../e2e/support/session.ts";
import { policyTests } from "../suites.ts";
import { runJest, unlessEmpty } from "./jest.ts";
import { type Outcome, run, type Step, sumOf, verdict } from "./step.ts";

/** Variables that only say where the stack is, as those of a user's shell do, and keep Pulumi off the internet. */
const ofUsers = /^PULUMI_(BACKEND_URL|CONFIG_PASSPHRASE_FILE|HOME|OPTION_CONFIG_FILE|SKIP_UPDATE_CHECK|STACK)$/;

/** The environment of plain Pulumi: without the variables with which the launcher changes how Pulumi works. */
export const plainEnvironment = (environment: Environment): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(pulumiEnvironment(environment)).filter(
      ([name]) => !name.startsWith("PULUMI_") || ofUsers.test(name),
    ),
  );

export const sessionFile = ({ stateDir }: Environment): string => join(stateDir, "session.json");

/** Writes the environment down for the test processes. */
export function writeSession(environment: Environment): void {
  const { cluster, stateDir, configFile } = environment;
  const file = sessionFile(environment);
  // A cluster that an earlier run has kept is no longer empty.
  const { emptyAt } = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Session) : { emptyAt: Date.now() };
  const pulumi = { command: "pulumi", env: plainEnvironment(environment) };
  const session: Session = {
    cluster: { kubectl: "kubectl", ...cluster },
    checkout,
    projectDirectory,
    stateDir,
    configFile,
    emptyAt,
    pulumi,
  };
  writeFileSync(file, JSON.stringify(session), { mode: 0o600 });
}

/** Removes the lock of an update that an interruption or a test's time limit has killed. */
const removeStaleLocks = ({ backend, target }: Environment) => liveLocks(backend, project, target.stack);

/** `pulumi up` or `pulumi destroy`. The latter also runs after an interruption. */
export function pulumiStep(
  name: string,
  environment: Environment,
  args: readonly ["up" | "destroy", ...string[]],
): Step {
  return {
    name,
    run: async (log) => {
      await removeStaleLocks(environment);
      const options = {
        cwd: projectDirectory,
        env: plainEnvironment(environment),
        log,
        cleansUp: args[0] === "destroy",
      };
      const unattended = ["--yes", "--skip-preview", "--suppress-outputs", "--non-interactive", "--color=never"];
      return verdict((await run("pulumi", [...args, ...unattended], options)) === 0, log);
    },
  };
}

/** Runs files of `tests/e2e/` in this order; with `only`, just the tests that have that text in their names. */
export function filesStep(name: string, environment: Environment, files: readonly string[], only?: string): Step {
  const selectionOf = (file: string) =>
    file === policyTests
      ? { config: "policies/jest.e2e.config.mjs", env: plainEnvironment(environment) }
      : {
          config: "tests/jest.e2e.config.mjs",
          args: ["--runTestsByPath", `tests/e2e/${file}.test.ts`],
          env: { ...process.env, [sessionVariable]: sessionFile(environment) },
        };
  return {
    name,
    run: async (log) => {
      const outcomes: Outcome[] = [];
      for (const file of files) {
        await removeStaleLocks(environment);
        const own = log.replace(/\.log$/, `-${basename(file)}.log`);
        const outcome = await runJest({ ...selectionOf(file), cwd: checkout, log: own, only, echo: true });
        outcomes.push(outcome.failed === 0 ? outcome : { ...outcome, shown: [...outcome.shown, `log: ${own}`] });
      }
      return unlessEmpty(sumOf(outcomes), files, only);
    },
  };
}
