/** `npm test -- e2e --context NAME`: deploys into the user's cluster, runs the round trip, and removes what it made. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { namespaces } from "../../components/contract/names.ts";
import { contextOf } from "../../tools/launcher/cluster/contexts.ts";
import { type Environment, prepare } from "../../tools/launcher/pulumi/environment.ts";
import { isForEmbeddedCluster, readStackFile } from "../../tools/launcher/pulumi/stack-files.ts";
import { commandHint, pulumiHint, stateDirectory, type Target } from "../../tools/launcher/pulumi/target.ts";
import type { ScreenReporter } from "../../tools/launcher/terminal/report.ts";
import { UsageError } from "../../tools/launcher/terminal/usage-error.ts";
import { checkout } from "../../tools/launcher/versions.ts";
import { isOnPath } from "../../tools/local/artifacts/requirements.cjs";
import { succeed } from "../support/command.ts";
import { filesStep, plainEnvironment, pulumiStep, sessionFile, writeSession } from "./on-stack.ts";
import { failed, interruption, passed, type Perform } from "./step.ts";

type ContextTarget = Target & { readonly context: string };

/** Refuses a target in which the test could harm data, before anything is written. */
export async function requireUnused(target: ContextTarget): Promise<void> {
  const { context, stack } = target;
  contextOf(context);
  if (!isForEmbeddedCluster(readStackFile(stack)))
    throw new UsageError(
      `Stack ${stack} has the settings of a real layer. Use --stack local or --stack local-production`,
    );
  if (!isOnPath("kubectl"))
    throw new UsageError("kubectl is not on PATH: the test runs its clients with it. Install it");
  const found = await layerNamespaces(context);
  if (found === "") return;
  throw new UsageError(
    `Context ${context} already has namespaces of the data layer: ${found}. The test would delete them, so nothing was changed.\n` +
      `Use another cluster. If a killed test has left them, this prints how to remove them: ${commandHint(target, "down")}`,
  );
}

/** Uses the state of `npm start -- --context NAME`, so that `npm run pulumi` can give it settings before. */
export async function runInContext(target: ContextTarget, report: ScreenReporter, perform: Perform): Promise<void> {
  const isNew = !existsSync(stateDirectory(target.name));
  const environment = await prepare(target, report);
  if (await hasObjects(environment)) {
    throw new UsageError(
      `${environment.stateDir} is the state of a data layer that is not in this cluster. Move it away, or use another context`,
    );
  }
  const configuration = readFileSync(environment.configFile);
  writeSession(environment);
  console.log(`Deploying stack ${target.stack} into context ${target.context}, which takes some minutes`);
  await perform(filesStep("round trip", environment, ["round-trip"]));
  rmSync(sessionFile(environment));

  if (interruption.signal.aborted) await deleteWorkloads(target.context);
  const destroy = ["destroy", "--run-program"] as const;
  if (await hasObjects(environment)) await perform(pulumiStep("pulumi destroy", environment, destroy));
  await perform({
    name: "nothing is left",
    run: async () => {
      if (await hasObjects(environment)) return failed(`Remove the layer with: ${pulumiHint(target, ...destroy)}`);
      if (isNew) rmSync(environment.stateDir, { recursive: true });
      else writeFileSync(environment.configFile, configuration);
      const left = await layerNamespaces(target.context);
      return left === "" ? passed : failed(`The state does not know these namespaces, so they stay: ${left}`);
    },
  });
}

function layerNamespaces(context: string): Promise<string> {
  const names = ["--ignore-not-found", "--output=jsonpath={.items[*].metadata.name}"];
  return succeed("kubectl", ["--context", context, "get", "namespaces", ...namespaces, ...names]);
}

/** The state of a killed update may not know its last workloads, whose pods would keep the volumes from being deleted. */
async function deleteWorkloads(context: string): Promise<void> {
  console.log("Interrupted: removing what the test has made");
  const own = "--selector=app.kubernetes.io/part-of=bana-data-layer";
  for (const namespace of namespaces)
    await succeed("kubectl", ["--context", context, "--namespace", namespace, "delete", "statefulsets", own]);
}

async function hasObjects(environment: Environment): Promise<boolean> {
  const state = await succeed("pulumi", ["stack", "export"], { cwd: checkout, env: plainEnvironment(environment) });
  const { deployment } = JSON.parse(state) as { deployment: { resources?: readonly { type: string }[] } };
  return deployment.resources?.some(({ type }) => type.startsWith("kubernetes:")) ?? false;
}
