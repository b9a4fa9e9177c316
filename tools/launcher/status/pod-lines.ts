/** What `npm run status` says about pods. */
import {
  containerProblems,
  exitReasons,
  podProblemLine,
  type PodStatus,
} from "../../../components/kubernetes/client/container-problems.ts";
import {
  certManagerNamespace,
  isPartOfDataLayer,
  operatorsNamespace,
  strimziNamespace,
} from "../../../components/contract/names.ts";
import type { NodeChoice } from "../../../components/layer/placement/nodes.ts";
import { type FailedProbe, latestProbeFailures } from "./failed-probes.ts";
import { killedForMemory } from "./memory.ts";
import { failure, firstFew, warning, type Detail, type Problem } from "./report.ts";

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
      : [...currentWarnings(pod, events), ...containerProblems([pod]).map(podProblemLine), ...exitReasons(pod)];
    return [line, ...[...killedForMemory(pod), ...problems].map((problem) => `         ${problem}`)];
  });
}

/** Where the operators run, and the services of the embedded cluster. The layer depends on every pod there. */
const supportingNamespaces: readonly string[] = [
  ...[operatorsNamespace, strimziNamespace, certManagerNamespace],
  ...["kube-system", "local-path-storage", "object-store", "monitoring"],
];

/** Operators replace some labels of the pods that they create, so a store's pod is known by its namespace and name. */
export const isOfStore = ({ metadata: { namespace, name } }: Pod): boolean =>
  ["nx-persistent", "nx-broker", "nx-search"].includes(namespace) && name.startsWith("nx-");

const isOfLayer = (pod: Pod): boolean =>
  isPartOfDataLayer(pod.metadata.labels) || supportingNamespaces.includes(pod.metadata.namespace) || isOfStore(pod);

const nameOf = ({ metadata }: Pod) => `${metadata.namespace}/${metadata.name}`;

function notReady(pods: readonly Pod[], kubectl: string, make: (details: readonly Detail[]) => Problem): Problem[] {
  const first = (pods.find(({ metadata }) => isPartOfDataLayer(metadata.labels)) ?? pods[0])?.metadata;
  if (first === undefined) return [];
  const details = [
    pods.map(nameOf).join(", "),
    ...firstFew(containerProblems(pods).map(podProblemLine)),
    "The pods' rows above may say more. To see a pod's state and events:",
    { command: `${kubectl} describe pod --namespace ${first.namespace} ${first.name}` },
  ];
  return [make(details)];
}

/** One failure for the layer's pods that are not ready, one warning for other such pods, and one for each container that ran out of memory. */
export function podProblems(pods: readonly Pod[], keptJobs: readonly string[], kubectl: string): Problem[] {
  const unready = pods.filter((pod) => !isFine(pod, keptJobs));
  const [own, others] = [unready.filter(isOfLayer), unready.filter((pod) => !isOfLayer(pod))];
  const headline = own.length === 1 ? "A pod is not ready" : `${own.length} pods are not ready`;
  return [
    ...notReady(own, kubectl, (details) => failure("pods-not-ready", details, headline)),
    ...notReady(others, kubectl, (details) => warning("other-pods-not-ready", details)),
    ...pods.flatMap((pod) =>
      killedForMemory(pod).map((text) => warning("container-out-of-memory", [`${nameOf(pod)}: ${text}`])),
    ),
  ];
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
