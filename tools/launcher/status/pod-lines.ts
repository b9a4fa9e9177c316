/** What `npm run status` says about pods. */
import {
  containerProblems,
  exitReasons,
  problemLine,
  type PodStatus,
} from "../../../components/kubernetes/client/container-problems.ts";
import { isPartOfDataLayer } from "../../../components/contract/names.ts";
import type { NodeChoice } from "../../../components/layer/placement/nodes.ts";
import { type FailedProbe, latestProbeFailures } from "./failed-probes.ts";
import { killedForMemory } from "./memory.ts";
import { failure, firstFew, warning, type Problem } from "./report.ts";
import { runbook } from "./runbook.ts";

export interface Pod extends PodStatus {
  readonly metadata: PodStatus["metadata"] & {
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly spec?: NodeChoice & { readonly nodeName?: string };
  readonly status: PodStatus["status"] & {
    readonly phase: string;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly message?: string;
      readonly lastTransitionTime?: string;
    }[];
  };
}

/**
 * A line for each pod, and one more for each of its problems.
 * @param keptJobs names of Jobs whose failed pods stay for their logs
 * @param isLost whether a pod is on a lost node, so that its status and events are out of date
 */
export function podLines(
  pods: readonly Pod[],
  events: readonly FailedProbe[],
  keptJobs: readonly string[],
  isLost: (pod: Pod) => boolean = () => false,
): string[] {
  return pods.flatMap((pod) => {
    const { namespace, name } = pod.metadata;
    if (isLost(pod)) return [`pod      lost       ${namespace}/${name}`];
    const line = `pod      ${readiness(pod, keptJobs).padEnd(10)} ${namespace}/${name}`;
    const problems = isFine(pod, keptJobs)
      ? []
      : [...currentWarnings(pod, events), ...containerProblems([pod]).map(problemLine), ...exitReasons(pod)];
    return [line, ...[...killedForMemory(pod), ...problems].map((problem) => `         ${problem}`)];
  });
}

/** One failure for all pods that are not ready, and a warning for each container that has run out of memory. */
export function podProblems(pods: readonly Pod[], keptJobs: readonly string[], kubectl: string): Problem[] {
  const nameOf = ({ metadata }: Pod) => `${metadata.namespace}/${metadata.name}`;
  const warnings = pods.flatMap((pod) =>
    killedForMemory(pod).map((text) =>
      warning("A container ran out of memory", [`${nameOf(pod)}: ${text}`], runbook.firstLook),
    ),
  );
  const unready = pods.filter((pod) => !isFine(pod, keptJobs));
  // An application's pod is often unready only because a store's pod is.
  const first = (unready.find(({ metadata }) => isPartOfDataLayer(metadata.labels)) ?? unready[0])?.metadata;
  if (first === undefined) return warnings;
  const headline = unready.length === 1 ? "A pod is not ready" : `${unready.length} pods are not ready`;
  const details = [
    unready.map(nameOf).join(", "),
    ...firstFew(containerProblems(unready).map(problemLine)),
    "The pods' rows above may say more. To see a pod's state and events:",
    { command: `${kubectl} describe pod --namespace ${first.namespace} ${first.name}` },
  ];
  return [failure(headline, details, runbook.firstLook), ...warnings];
}

/** Leaves out the failed attempts of Jobs that then succeeded. */
export function withoutRetried(pods: readonly Pod[]): Pod[] {
  const jobOf = ({ metadata }: Pod) => metadata.labels?.["batch.kubernetes.io/controller-uid"];
  const succeeded = new Set(pods.flatMap((pod) => (pod.status.phase === "Succeeded" ? (jobOf(pod) ?? []) : [])));
  return pods.filter((pod) => pod.status.phase !== "Failed" || !succeeded.has(jobOf(pod) ?? ""));
}

/** The probes that make a pod unready fail before its condition changes, and the kubelet may report only one in five minutes. */
const PROBE_LEAD_MS = 300_000;

function currentWarnings({ metadata, spec, status }: Pod, events: readonly FailedProbe[]): string[] {
  const unreadySince = status.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime;
  const current = events.filter(({ reason }) => reason !== "FailedScheduling" || spec?.nodeName === undefined);
  return latestProbeFailures(metadata.uid, current, unreadySince ? Date.parse(unreadySince) - PROBE_LEAD_MS : 0);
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
