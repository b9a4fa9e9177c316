/** Writes that bypass Pulumi's provider. No preview shows them, so each is logged, and listed in docs/architecture.md. */
import type { ClusterApi, LiveObject, ObjectReference, PatchOperation } from "../client/api.ts";
import type { PodStatus } from "../client/container-problems.ts";
import { until } from "../client/until.ts";
import { log, Refusal } from "../../contract/messages.ts";

/** "StatefulSet nx-broker/nx-redis" */
export const titleOf = ({ kind, metadata: { namespace, name } }: ObjectReference): string =>
  `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;

/** @param purpose ends the line in the log: "to enlarge a full volume" */
export function writeTo(api: ClusterApi, purpose: string) {
  const announce = (verb: string, object: ObjectReference) => log.info(`${verb} ${titleOf(object)} ${purpose}`);
  return {
    async create(object: ObjectReference): Promise<void> {
      await announce("creating", object);
      await api.create(object);
    },
    async patch(object: ObjectReference, operations: readonly PatchOperation[]): Promise<void> {
      await announce("patching", object);
      await api.patch(object, operations);
    },
    async deletePods(pods: readonly PodStatus[]): Promise<void> {
      for (const { metadata } of pods) {
        const pod = { apiVersion: "v1", kind: "Pod", metadata };
        await announce("deleting", pod);
        await api.delete(pod, "Background");
      }
    },
    /** Waits until the object is gone. A new one of the same name does not count. */
    async delete(live: LiveObject, dependents: "Background" | "Orphan", timeoutMs = 60_000): Promise<void> {
      await announce("deleting", live);
      await api.delete(live, dependents);
      const left = async () => ((await api.read(live))?.metadata.uid === live.metadata.uid ? live : undefined);
      if (await until(left, { timeoutMs, pollMs: 500 })) {
        throw new Refusal(`${titleOf(live)} was deleted, but is still there: look at its finalizers.`);
      }
    },
  };
}
