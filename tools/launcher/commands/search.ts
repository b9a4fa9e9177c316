import { workerCommand, workers } from "../../../components/stores/search/pods.ts";
import { searchWorkers } from "../../../components/stores/search/endpoint.ts";
import { commands } from "../../../components/stores/search/worker/report.ts";
import { type Kubectl, TIMEOUT_MS, whySilent } from "../cluster/kubectl.ts";
import { run } from "../programs.ts";
import { commandsFor, type Target } from "../pulumi/target.ts";
import type { SearchAnswer } from "../status/search-report.ts";
import { passThrough } from "../terminal/pass-through.ts";
import { print } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { kubectlFor } from "./connect.ts";

export const anyWorker = `deployment/${workers}`;
const namespace = ["--namespace", searchWorkers.namespace];
const inWorker = (pod: string, ...args: readonly string[]) => [
  "exec",
  "--quiet",
  ...namespace,
  pod,
  "--container",
  "worker",
  "--",
  ...workerCommand,
  ...args,
];

/** `npm run search`: exit code 0 if all collections are well, or if what was asked for is done. */
export async function searchCommand(target: Target, args: readonly string[]): Promise<number> {
  const [command = "status", ...names] = args;
  const isRequest = commands.some((each) => each === command) && names.length === 1 && /^\w/.test(names[0] ?? "");
  if (!isRequest && (command !== "status" || names.length > 0)) {
    throw new UsageError(
      `Use status, or one of ${commands.join(", ")} with the name of a collection.\nSee: npm run search -- --help`,
    );
  }
  const kubectl = await kubectlFor(target);
  const { program, cluster, env } = kubectl;
  const found = await run({
    argv: [program, ...cluster, "get", ...namespace, anyWorker, "--ignore-not-found", "--output=name"],
    env,
  });
  if (found.code !== 0) throw new Error(found.stderr.trim());
  if (found.stdout.trim() === "") throw new Error("This data layer has no search.collections. See docs/search.md");
  if (isRequest) return passThrough(program, [...cluster, ...inWorker(anyWorker, ...args)], env);
  const { text, isWell } = await askWorker(kubectl);
  for (const line of text.split("\n"))
    print(commandsFor(target, line.startsWith(" ") ? `         ${line.trim()}` : `search   ${line}`));
  return isWell ? 0 : 1;
}

export async function askWorker(
  { program, cluster, env }: Kubectl,
  pod = anyWorker,
  ...options: string[]
): Promise<SearchAnswer> {
  const { code, stdout, stderr } = await run({
    argv: [program, ...cluster, ...inWorker(pod, "status", ...options)],
    env,
    timeoutMs: TIMEOUT_MS,
  });
  const reason = stderr.trim().split("\n")[0] || whySilent(code);
  const text = stdout.trimEnd() || `failing    no worker answers: ${reason}`;
  return { text, isWell: code === 0 };
}
