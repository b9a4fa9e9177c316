/** Tells a newcomer, before anything is built, why this machine cannot run the embedded cluster and what works without it. */
import { existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { buildProblems } from "../../local/artifacts/requirements.cjs";
import { inspectMachine, type Machine, requiredControllers } from "../../local/machine.ts";
import { machineProblems, platformProblem, type Problem } from "../../local/preflight.ts";
import { cacheDirectory } from "../cache-directory.ts";
import { unsuitableMachine } from "../unsuitable-machine.cjs";
import { launcherLogs } from "../versions.ts";

/** The other probes need namespaces too, and an unprivileged container also has read-only cgroups: all that is one cause. */
export function causesOn(machine: Machine): readonly Problem[] {
  if (!machine.failedProbes.includes("namespace-mount")) return machineProblems(machine);
  const unprivileged = {
    cause: "This process may not create namespaces, as is usual in a container",
    fix: "Run the container with: docker run --privileged --cgroupns=host",
  };
  const privileged = { failedProbes: [], cgroupControllers: requiredControllers, canDelegateControllers: true };
  return [unprivileged, ...machineProblems({ ...machine, ...privileged })];
}

/** The explanation, or undefined if a new embedded cluster can start. */
export async function obstacleToCluster(): Promise<string | undefined> {
  // The probes run beside the states, because another start may be creating its state at this moment.
  mkdirSync(launcherLogs, { recursive: true });
  const platform = platformProblem(process.platform, process.getuid?.());
  let problems = platform ? [platform] : causesOn(await inspectMachine(launcherLogs));
  // The builds ask for root, Debian and disk space again, so their problems would repeat those above.
  if (problems.length === 0 && !existsSync(path.join(cacheDirectory(), "artifacts")))
    problems = buildProblems(cacheDirectory());
  return problems.length === 0 ? undefined : unsuitableMachine(problems);
}
