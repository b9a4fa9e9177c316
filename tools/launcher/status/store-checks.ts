import type { Check, Connection } from "../../../components/contract/connection.ts";
import { failsCheck, levels, problemLine } from "../../../components/contract/problems/index.ts";
import { run } from "../programs.ts";
import { type Kubectl, TIMEOUT_MS, whySilent } from "../cluster/kubectl.ts";
import { partsOf } from "./messages.ts";

type ChoosePod = (namespace: string, target: string) => Promise<string>;

/**
 * What a store's own checks find wrong; empty if it has none, or all is well. The most urgent lines come first.
 * @param choosePod where a check runs; rejects if it cannot run. @default where kubectl chooses
 * @param readyPods those behind the Service. If they share no state, as poolers do, each of them is checked.
 */
export async function problemsOf(
  kubectl: Kubectl,
  connection: Connection,
  choosePod: ChoosePod = (_namespace, target) => Promise.resolve(target),
  readyPods: readonly string[] = [],
): Promise<string[]> {
  const { client } = connection;
  const checks = [connection.check ?? []].flat().flatMap((check) => {
    const isForEach = client?.everyPod && client.pod === check.pod && readyPods.length > 0;
    return isForEach ? readyPods.map((pod) => ({ ...check, pod })) : check;
  });
  const problems = await Promise.all(
    checks.map(({ namespace = connection.namespace, ...check }) =>
      choosePod(namespace, check.pod).then(
        (pod) => problemsIn(kubectl, { ...check, namespace, pod }),
        (error: unknown) => [problemLine("failure", "check-failed", (error as Error).message)],
      ),
    ),
  );
  return [...new Set(problems.flat())].sort(
    (one, other) => levels.indexOf(levelOf(one)) - levels.indexOf(levelOf(other)),
  );
}

const levelOf = (line: string) => partsOf(line).level ?? "failure";

export type PlacedCheck = Omit<Check, "namespace"> & { readonly namespace: string };

export function execIn({ program, cluster, env }: Kubectl, { namespace, pod, container, command }: PlacedCheck) {
  const exec = ["exec", "--quiet", "--namespace", namespace, pod, "--container", container];
  return run({ argv: [program, ...cluster, ...exec, "--", ...command], env, timeoutMs: TIMEOUT_MS });
}

async function problemsIn(kubectl: Kubectl, check: PlacedCheck): Promise<string[]> {
  const { code, stdout, stderr } = await execIn(kubectl, check);
  const lines = nonEmptyLines(stdout);
  if (code === 0) return lines.filter((line) => partsOf(line).level !== undefined);
  if (lines.map(levelOf).some(failsCheck)) return lines;
  // kubectl's own last line only repeats the exit code.
  const errors = nonEmptyLines(stderr).filter((line) => !line.startsWith("command terminated with exit code"));
  const reason = errors.at(-1) ?? whySilent(code);
  return [problemLine("failure", "check-failed", `its check failed: ${reason}`), ...lines];
}

const nonEmptyLines = (text: string): string[] => text.split("\n").filter((line) => line.trim() !== "");
