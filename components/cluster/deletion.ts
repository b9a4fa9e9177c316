import { Refusal } from "../contract/messages.ts";
import type { ClusterApi, LiveObject } from "./api.ts";
import { until } from "./until.ts";

/** Deletes an object, and waits until it is gone. One of the same name that somebody creates meanwhile is another. */
export async function deleteAndWait(
  api: ClusterApi,
  live: LiveObject,
  deletion: Parameters<ClusterApi["delete"]>[1],
  timeoutMs = 60_000,
): Promise<void> {
  await api.delete(live, deletion);
  const left = async () => ((await api.read(live))?.metadata.uid === live.metadata.uid ? live : undefined);
  if (await until(left, { timeoutMs, pollMs: 500 })) {
    throw new Refusal(`${live.kind} ${live.metadata.name} was deleted, but is still there: look at its finalizers.`);
  }
}
