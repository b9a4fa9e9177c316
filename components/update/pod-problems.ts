import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";
import { containerProblems, crashes, isImageProblem, problemLine } from "../cluster/container-problems.ts";
import type { PodProblem } from "../cluster/container-problems.ts";
import { readRefusedPods } from "../cluster/refused-pods.ts";
import { log } from "../contract/messages.ts";
import { pollPods } from "./poll.ts";

const POLL_MS = 5000;

const advice = "If a setting is the cause, stop this update with Ctrl-C, correct it, and update again";

/**
 * Warns of pods that do not start, from the first change of a workload in their namespace until the update ends. That includes the
 * pods of Jobs and operators, of which Pulumi's provider says nothing before its timeout.
 */
export function warnOfPodProblems(api: ClusterApi): pulumi.ResourceHook {
  const [watched, known] = [new Set<string>(), new Set<string>()];
  const warn = async (namespace: string) => {
    const pods = await pollPods(api, namespace, {}, POLL_MS / 2);
    for (const problem of [...containerProblems(pods), ...crashes(pods), ...(await readRefusedPods(api, namespace))]) {
      const key = `${namespace} ${keyOf(problem)}`;
      if (!known.has(key)) void log.warn(`${problemLine(problem)}\n${advice}`);
      known.add(key);
    }
  };
  return new pulumi.ResourceHook("tell-pod-problems", ({ newInputs }) => {
    const { namespace = "default" } = (newInputs as ObjectReference).metadata;
    // A failed poll is no error of its own: Pulumi reports a cluster that does not answer.
    if (!watched.has(namespace)) setInterval(() => void warn(namespace).catch(() => undefined), POLL_MS).unref();
    watched.add(namespace);
  });
}

/** Several pods with the same problem get one warning. */
function keyOf(problem: PodProblem): string {
  if ("controller" in problem) return problemLine(problem);
  return `${problem.container} ${"exit" in problem ? "" : problem.image} ${String(isImageProblem(problem))}`;
}
