import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../client/api.ts";
import { containerProblems, crashes, isImageProblem, podProblemLine } from "../client/container-problems.ts";
import type { PodProblem } from "../client/container-problems.ts";
import { readRefusedPods } from "../client/refused-pods.ts";
import { log } from "../../contract/messages.ts";
import { describePending } from "./lost-pods.ts";
import { pollPods } from "./poll.ts";

const POLL_MS = 5000;
/** A new pod may wait this long for its volume, or for the pod that it replaces. */
const SCHEDULING_MS = 45_000;

const advice = "If a setting is the cause, stop this update with Ctrl-C, correct it, and update again";

/**
 * Warns of pods that do not start, from the first change of a workload in their namespace until the update ends. That includes the
 * pods of Jobs and operators, of which Pulumi's provider says nothing before its timeout.
 */
export function warnOfPodProblems(api: ClusterApi): pulumi.ResourceHook {
  const [watched, known] = [new Set<string>(), new Set<string>()];
  const warn = async (namespace: string) => {
    const pods = await pollPods(api, namespace, {}, POLL_MS / 2);
    const warnOnce = (key: string, text: string) => {
      if (!known.has(`${namespace} ${key}`)) void log.warn(`${text}\n${advice}`);
      known.add(`${namespace} ${key}`);
    };
    for (const problem of [...containerProblems(pods), ...crashes(pods), ...(await readRefusedPods(api, namespace))])
      warnOnce(keyOf(problem), podProblemLine(problem));
    for (const pod of pods) {
      const { name, creationTimestamp = "" } = pod.metadata;
      const pending = describePending(pod);
      if (pending && Date.now() - Date.parse(creationTimestamp) > SCHEDULING_MS) warnOnce(name, pending);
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
  if ("controller" in problem) return podProblemLine(problem);
  return `${problem.container} ${"exit" in problem ? "" : problem.image} ${String(isImageProblem(problem))}`;
}
