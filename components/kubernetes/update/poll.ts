/** All waits and warnings of an update share one poll of each namespace's pods. */
import type { ClusterApi } from "../client/api.ts";
import type { PodStatus } from "../client/container-problems.ts";

type Labels = Readonly<Record<string, string | undefined>>;

const polls = new WeakMap<ClusterApi, Map<string, { time: number; pods: Promise<readonly PodStatus[]> }>>();

/** The pods with these labels, from a list that is at most `pollMs` old. */
export async function pollPods(api: ClusterApi, namespace: string, labels: Labels, pollMs: number) {
  const namespaces: ReturnType<typeof polls.get> = polls.get(api) ?? new Map();
  const last = namespaces.get(namespace);
  const time = Date.now();
  const poll = last && time - last.time < pollMs ? last : { time, pods: api.pods<PodStatus>(namespace) };
  polls.set(api, namespaces.set(namespace, poll));
  return (await poll.pods).filter(({ metadata }) => hasLabels(metadata.labels, labels));
}

const hasLabels = (labels: Labels | undefined, wanted: Labels): boolean =>
  Object.entries(wanted).every(([key, value]) => labels?.[key] === value);
