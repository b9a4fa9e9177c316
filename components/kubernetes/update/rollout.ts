/**
 * The provider waits for a rollout. The program follows it, shows its progress, and ends the provider's wait if it cannot succeed.
 *
 * A hook cannot wait in the provider's place. While one runs after a change, the engine writes no state and finishes no other step:
 * the pooler would wait for a PostgreSQL that is never created.
 */
import { once } from "node:events";
import * as pulumi from "@pulumi/pulumi";
import { ignoreMissing, type ClusterApi, type ObjectReference } from "../client/api.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { endOfRollout, givenUp } from "../../workarounds/rollout-condition.ts";
import type { Workload } from "./obstacles.ts";
import { stamp } from "./repairs.ts";
import { readRollout, startupMs, type Rollout } from "./rollout-status.ts";
import { defaultLimits, waitFor } from "./wait.ts";
import { titleOf, writeTo } from "./writes.ts";

const condition = "pulumi.com/waitFor";

/** @param advice is added to the error of a rollout that fails */
export function awaitRollouts(api: ClusterApi, advice?: string): pulumi.ResourceTransformation {
  const watches = new Map<string, ReturnType<typeof superviseRollout>>();
  const before = new pulumi.ResourceHook("watch-rollout", async ({ urn, newInputs }) => {
    // An update that was killed may have left the label.
    await setGivenUp(api, newInputs as ObjectReference, undefined);
    watches.set(urn, superviseRollout(api, urn, newInputs as ObjectReference));
  });
  const after = new pulumi.ResourceHook("until-rolled-out", ({ urn }) =>
    watches
      .get(urn)
      ?.outcome()
      .catch((error: Error) =>
        Promise.reject(advice === undefined ? error : new Refusal(`${error.message}\n${advice}`)),
      ),
  );
  return ({ type, props, opts }) => {
    const { kind = "", metadata: { annotations = {}, ...metadata } = {} } = props as Workload;
    const hasRollout = /^kubernetes:apps\/v1:(Deployment|StatefulSet)$/.test(type);
    if (!hasRollout || annotations["pulumi.com/skipAwait"] === "true") return undefined;
    const awaited = { ...annotations, [condition]: endOfRollout(kind, { [stamp]: annotations[stamp] }) };
    const hooks = { beforeCreate: [before], beforeUpdate: [before], afterCreate: [after], afterUpdate: [after] };
    const timeout = providerTimeout(props);
    const customTimeouts = { ...opts.customTimeouts, create: timeout, update: timeout };
    return {
      props: { ...props, metadata: { ...metadata, annotations: awaited } },
      opts: pulumi.mergeOptions(opts, { hooks, customTimeouts }),
    };
  };
}

/** The provider's limit is for the whole rollout, so it must allow for each pod to take all its time. */
export function providerTimeout(workload: Workload): string {
  const pods = Math.max(workload.spec?.replicas ?? 1, 1);
  return `${Math.ceil((pods * (defaultLimits.progressDeadlineMs + startupMs(workload))) / 60_000) + 5}m`;
}

/**
 * Begins before the provider changes the workload. Call `outcome` when the provider's wait has ended.
 *
 *     polling ── the provider finishes ──────────────────► polling on ── complete, or only lost pods are left ──► success
 *        │                                                    ▲    └──── stuck ─────────────────────────────────► failure
 *        └── stuck, or only lost pods ──► label set ── the provider's wait ends, the label is removed
 *                                                      (a rollout that was stuck fails here)
 */
export function superviseRollout(api: ClusterApi, urn: string, object: ObjectReference, limits = defaultLimits) {
  const applied = new AbortController();
  const poll = async (): Promise<Rollout | undefined> => {
    const isApplied = applied.signal.aborted;
    const live = await api.read<Workload>(object);
    if (isApplied && live === undefined) throw failed(object, "it was deleted");
    // In a takeover, another workload of the same name comes first.
    const isOurs = live?.metadata?.annotations?.[condition] === (object as Workload).metadata?.annotations?.[condition];
    const rollout = live && (isApplied || isOurs) ? await readRollout(api, live, limits.pollMs) : undefined;
    await writeTo(api, "because it cannot pull a former image").deletePods(rollout?.outdated ?? []);
    if (rollout?.lacksOnly === undefined) return rollout ?? (isApplied ? undefined : {});
    if (isApplied) await log.warn(`Not waiting for all of ${titleOf(object)}: ${rollout.lacksOnly}`);
    // If the provider has finished during this poll, the next one sees its change.
    return isApplied === applied.signal.aborted ? undefined : {};
  };
  // An API server that is away for a moment is no reason to give up while the provider goes on waiting.
  const tolerantly = () => (applied.signal.aborted ? poll() : poll().catch((): Rollout => ({})));
  const supervised = (async () => {
    let stuck = await waitFor(urn, { ...limits, wake: applied.signal }, tolerantly);
    if (!applied.signal.aborted) {
      await Promise.all([once(applied.signal, "abort"), setGivenUp(api, object, "true")]);
      await setGivenUp(api, object, undefined);
      // With lost pods, the first wait may have ended before the change.
      stuck ??= await waitFor(urn, limits, poll);
    }
    if (stuck?.obstacle !== undefined) throw failed(object, `${stuck.obstacle}\nCorrect the cause, and update again`);
    const { name, namespace = "" } = object.metadata;
    if (stuck)
      throw failed(object, `${stuck.status ?? ""}. See \`kubectl describe pods --namespace ${namespace} ${name}\``);
  })();
  // If the label cannot be set, the provider's wait ends at its timeout.
  supervised.catch(() => undefined);
  return {
    outcome(): Promise<void> {
      applied.abort();
      return supervised;
    },
  };
}

const failed = (object: ObjectReference, cause: string) => new Refusal(`${titleOf(object)} did not roll out: ${cause}`);

/** Sets or removes the label, if the workload exists. */
async function setGivenUp(api: ClusterApi, object: ObjectReference, value: "true" | undefined): Promise<void> {
  const { metadata } = (await api.read<Workload>(object)) ?? {};
  if (metadata === undefined || metadata.labels?.[givenUp] === value) return;
  const write = value
    ? writeTo(api, "to end the provider's wait")
    : writeTo(api, "to remove the label that ended the wait");
  const labels = { ...metadata.labels, [givenUp]: value };
  await write.patch(object, [{ op: "add", path: "/metadata/labels", value: labels }]).catch(ignoreMissing);
}
