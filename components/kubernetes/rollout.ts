import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import type { V1Pod } from "@kubernetes/client-node";
import { ignoreMissing, withLabels, type ClusterApi, type ObjectReference } from "../cluster/api.ts";
import { until } from "../cluster/until.ts";
import { log, Refusal } from "../contract/messages.ts";
import { stamp } from "./repairs.ts";
import { lastingObstacle, patience, type Workload } from "./stalled.ts";

const MINUTE_MS = 60_000;

/** `timeoutMs` is the time without progress. */
const waiting = { ...patience, timeoutMs: 20 * MINUTE_MS };

/** How long the startup probes let a pod load its data. */
function startupMs({ spec }: Workload): number {
  const probes = (spec?.template.spec?.containers ?? []).flatMap(({ startupProbe }) => startupProbe ?? []);
  return Math.max(
    0,
    ...probes.map(({ periodSeconds = 10, failureThreshold = 3 }) => periodSeconds * failureThreshold * 1000),
  );
}

/** The provider's limit is for the whole rollout, so it must allow for each pod to take all its time. */
export function providerTimeout(workload: Workload): string {
  const pods = Math.max(workload.spec?.replicas ?? 1, 1);
  return `${Math.ceil((pods * (waiting.timeoutMs + startupMs(workload))) / MINUTE_MS) + 5}m`;
}

/** A label that ends the provider's wait, for the moment until the update fails. */
const givenUp = "bana.data/given-up";

const isObserved = "$.status.observedGeneration==$.metadata.generation";
const allPods = ["replicas", "updatedReplicas", "readyReplicas"].map((count) => `$.status.${count}==$.spec.replicas`);
const ends = [[isObserved, ...allPods].join("&&"), "$.spec.replicas==0", `$.metadata.labels['${givenUp}']=='true'`];

/** The annotation that tells the provider what to wait for. */
const waitFor = "pulumi.com/waitFor";

const annotation = (name: string): string => `$.metadata.annotations['${name}']`;

/**
 * Selects something when the wait is over (RFC 9535). The provider's parser fails at some spaces.
 *
 * The provider records in the state the first version of the object that ends its wait, and tells older ones only by their generation.
 * A StatefulSet keeps its generation when only annotations change, so the wait asks for those that change alone: this one, and the
 * time of a repair. Otherwise the next preview might propose the change again.
 */
export function endOfWait(annotations: Readonly<Record<string, string>> = {}): string {
  // The time is read from the cluster, where anybody may have put other text.
  const time = /^[\w:.-]+$/.exec(annotations[stamp] ?? "")?.[0];
  const isCurrent = time === undefined ? annotation(waitFor) : `${annotation(stamp)}=='${time}'`;
  return `jsonpath={.spec.selector[?${isCurrent}&&(${ends.join("||")})]}`;
}

/**
 * Ends the wait for a Deployment or StatefulSet whose pods cannot start: Pulumi's provider would go on until its time is up.
 *
 * A hook cannot wait in its place. While one runs after a change, the engine writes no state and finishes no other step: the pooler
 * would wait for a PostgreSQL that is never created.
 */
export function awaitRollouts(api: ClusterApi): pulumi.ResourceTransformation {
  const watches = new Map<string, Watch>();
  const before = new pulumi.ResourceHook("watch-rollout", async ({ urn, newInputs }) => {
    const [object, state] = [newInputs as ObjectReference, { isOver: false }];
    // An update that was killed may have left it.
    await mark(api, object, undefined);
    watches.set(urn, state);
    // If the label cannot be set, the provider's wait ends at its time limit.
    watch(api, object, state).catch(() => undefined);
  });
  const after = new pulumi.ResourceHook("until-rolled-out", async ({ urn, newOutputs }) => {
    const [object, state] = [newOutputs as ObjectReference, watches.get(urn) ?? { isOver: false }];
    state.isOver = true;
    await mark(api, object, undefined);
    if (state.failure !== undefined) throw state.failure;
    // The provider may have read a status from before the change.
    await untilRolledOut(api, object);
  });
  return ({ type, props, opts }) => {
    const { metadata } = props as Workload;
    const hasRollout = /^kubernetes:apps\/v1:(Deployment|StatefulSet)$/.test(type);
    if (!hasRollout || metadata?.annotations?.["pulumi.com/skipAwait"] === "true") return undefined;
    const annotations = { ...metadata?.annotations, [waitFor]: endOfWait(metadata?.annotations) };
    const hooks = { beforeCreate: [before], beforeUpdate: [before], afterCreate: [after], afterUpdate: [after] };
    const timeout = providerTimeout(props);
    const customTimeouts = { ...opts.customTimeouts, create: timeout, update: timeout };
    return {
      props: { ...props, metadata: { ...metadata, annotations } },
      opts: pulumi.mergeOptions(opts, { hooks, customTimeouts }),
    };
  };
}

interface Watch {
  isOver: boolean;
  failure?: Error;
}

/** Begins before the provider has changed the workload, and so goes on when it looks rolled out. */
export async function watch(api: ClusterApi, object: ObjectReference, state: Watch, limits = waiting): Promise<void> {
  const declared = (object as Workload).metadata?.annotations?.[waitFor];
  while (!state.isOver) {
    await sleep(limits.pollMs, undefined, { ref: false });
    try {
      // In a takeover, another of the same name comes first.
      const isOurs = (await api.read<Workload>(object))?.metadata?.annotations?.[waitFor] === declared;
      if (isOurs) await untilRolledOut(api, object, limits);
    } catch (error) {
      // An API server that is away for a moment is no reason to give up: the provider goes on waiting too.
      if (!(error instanceof Refusal)) continue;
      // A takeover makes it again. If it stays away, the wait after the change says so.
      if (error.message.endsWith(deleted)) continue;
      state.failure = error;
      if (!state.isOver) await mark(api, object, "true");
      return;
    }
  }
}

/** Sets or removes the label, if the workload exists. */
async function mark(api: ClusterApi, object: ObjectReference, value: "true" | undefined): Promise<void> {
  const { metadata } = (await api.read<Workload>(object)) ?? {};
  if (metadata === undefined || metadata.labels?.[givenUp] === value) return;
  const labels = { ...metadata.labels, [givenUp]: value };
  await api.patch(object, [{ op: "add", path: "/metadata/labels", value: labels }]).catch(ignoreMissing);
}

/** @throws Refusal with the cause, if there is no progress for too long or an obstacle stays */
export async function untilRolledOut(api: ClusterApi, object: ObjectReference, limits = waiting): Promise<void> {
  const { name, namespace = "" } = object.metadata;
  const failed = (cause: string) => new Refusal(`${object.kind} ${namespace}/${name} did not roll out: ${cause}`);
  const obstacleOf = lastingObstacle(api, limits);
  let told: string | undefined;
  const isStuck = stuckRollout(api, limits.timeoutMs);
  await until(
    async () => {
      const live = await api.read<Workload>(object);
      if (live === undefined) throw failed(deleted);
      const reason = pendingRollout(live);
      if (reason === undefined) return undefined;
      if (reason !== told && reason !== unobserved)
        void log.status(`waiting for ${object.kind} ${namespace}/${name}: ${reason}`);
      told = reason;
      const obstacle = reason === unobserved ? undefined : await obstacleOf(live);
      if (obstacle !== undefined) throw failed(obstacle);
      if (await isStuck(live))
        throw failed(`${reason}. See \`kubectl describe pods --namespace ${namespace} ${name}\``);
      return reason;
    },
    { pollMs: limits.pollMs },
  );
}

/** Makes a function to call at each poll. Progress is a status that was not seen before, so a flapping pod makes none. */
function stuckRollout(api: ClusterApi, timeoutMs: number): (live: Workload) => Promise<boolean> {
  const seen = new Set<string>();
  let since = 0;
  return async (live) => {
    const { observedGeneration, replicas, updatedReplicas, readyReplicas } = live.status ?? {};
    const stage = [observedGeneration, replicas, updatedReplicas, readyReplicas].join();
    if (!seen.has(stage)) since = Date.now();
    seen.add(stage);
    const idleMs = Date.now() - since;
    if (idleMs <= timeoutMs) return false;
    if (idleMs >= startupMs(live)) return true;
    // Only a running pod can be loading data.
    const pods = await api.pods<V1Pod>(
      live.metadata?.namespace ?? "",
      withLabels(live.spec?.selector.matchLabels ?? {}),
    );
    return pods.length === 0 || pods.some(({ status }) => status?.phase !== "Running");
  };
}

const deleted = "somebody has deleted it";
const unobserved = "the controller has not observed the change";

/** Why the rollout is not complete; undefined if all pods match the spec and are ready. */
export function pendingRollout({ metadata, spec, status }: Workload): string | undefined {
  const wanted = spec?.replicas ?? 1;
  const { observedGeneration = 0, replicas = 0, updatedReplicas = 0, readyReplicas = 0 } = status ?? {};
  if (observedGeneration < (metadata?.generation ?? 0)) return unobserved;
  if (replicas !== wanted) return `${replicas} of ${wanted} pods exist`;
  if (updatedReplicas < wanted) return `${updatedReplicas} of ${wanted} pods are updated`;
  if (readyReplicas < wanted) return `${readyReplicas} of ${wanted} pods are ready`;
  return undefined;
}
