/** Why this machine cannot run some tests. Each function returns no problem if it can. */
import { spawnSync } from "node:child_process";
import { cacheDirectory } from "../../tools/launcher/cache-directory.ts";
import { stateDirectory } from "../../tools/launcher/pulumi/target.ts";
import { buildProblems } from "../../tools/local/artifacts/requirements.cjs";
import { preflight, type Problem } from "../../tools/local/preflight.ts";

/** Servers and linters are unpacked from packages for Debian. */
export function downloadProblems(): readonly Problem[] {
  const fix = "Use Debian 12 or newer on x86-64, as root";
  // A cluster of one's own, which the launcher suggests, does not help here.
  return buildProblems(cacheDirectory()).map((each) => (each.fix.includes("--context") ? { ...each, fix } : each));
}

/** Runs a command in a PID namespace, whose end also kills the servers that have left the process group. */
export const inPidNamespace = ["unshare", "--pid", "--kill-child", "--mount-proc"] as const;

export function serverProblems(): readonly Problem[] {
  const problems = downloadProblems();
  const [program, ...args] = inPidNamespace;
  if (problems.length > 0 || spawnSync(program, [...args, "true"]).status === 0) return problems;
  return [{ cause: "The kernel does not allow new namespaces", fix: "In a container, use docker run --privileged" }];
}

export async function clusterProblems(): Promise<readonly Problem[]> {
  const problems = await preflight(stateDirectory("e2e-preflight"));
  return (problems.length > 0 ? problems : buildProblems(cacheDirectory())).map(({ cause, fix }) => ({
    cause,
    fix: fix.replace("--context", "npm test -- e2e --context"),
  }));
}
