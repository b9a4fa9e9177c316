/** What `npm run status` says about pods. */
import {
  containerProblems,
  exitReasons,
  problemLine,
  type PodStatus,
} from "../../../components/cluster/container-problems.ts";
import { type FailedProbe, latestProbeFailures } from "./failed-probes.ts";
import { killedForMemory } from "./memory.ts";

export interface Pod extends PodStatus {
  readonly metadata: PodStatus["metadata"] & {
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly status: PodStatus["status"] & {
    readonly phase: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/**
 * A line for each pod, and one more for each of its problems.
 * @param keptJobs names of Jobs whose failed pods stay for their logs
 */
export function podLines(pods: readonly Pod[], events: readonly FailedProbe[], keptJobs: readonly string[]): string[] {
  return pods.flatMap((pod) => {
    const { namespace, name, uid } = pod.metadata;
    const line = `pod      ${readiness(pod, keptJobs).padEnd(10)} ${namespace}/${name}`;
    const problems = isFine(pod, keptJobs)
      ? []
      : [...latestProbeFailures(uid, events), ...containerProblems([pod]).map(problemLine), ...exitReasons(pod)];
    return [line, ...[...killedForMemory(pod), ...problems].map((problem) => `         ${problem}`)];
  });
}

/** Whether a pod is ready, or has ended as it should. */
export const isFine = (pod: Pod, keptJobs: readonly string[]): boolean =>
  ["ready", "completed", "running", "failed"].includes(readiness(pod, keptJobs)) &&
  containerProblems([pod]).length === 0;

function readiness({ metadata: { labels = {} }, status }: Pod, keptJobs: readonly string[]): string {
  if (status.phase === "Succeeded") return "completed";
  if (keptJobs.includes(labels["app.kubernetes.io/name"] ?? ""))
    return status.phase === "Failed" ? "failed" : "running";
  const ready = status.conditions?.find(({ type }) => type === "Ready");
  return ready?.status === "True" ? "ready" : `not ready (${status.phase})`;
}
