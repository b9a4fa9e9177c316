import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";
import { problemLine, watchContainerProblems } from "../cluster/container-problems.ts";
import { log } from "../contract/messages.ts";

const POLL_MS = 10_000;

/**
 * Tells why pods do not start, from the first change of a workload in their namespace until the update ends. Also those
 * of Jobs and operators, of which Pulumi's provider says nothing before its time is up.
 */
export function tellPodProblems(api: ClusterApi): pulumi.ResourceHook {
  const watched = new Set<string>();
  return new pulumi.ResourceHook("tell-pod-problems", ({ newInputs }) => {
    const { namespace = "default" } = (newInputs as ObjectReference).metadata;
    if (watched.has(namespace)) return;
    watched.add(namespace);
    const advice = "If a setting is the cause, stop this update with Ctrl-C, correct it, and update again";
    watchContainerProblems(api, [namespace], (problem) => void log.warn(`${problemLine(problem)}\n${advice}`), POLL_MS);
  });
}
