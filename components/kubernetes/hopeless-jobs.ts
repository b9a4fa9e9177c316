/**
 * Pulumi's provider waits for a Job until its deadline, also if its pod cannot start. The wait stays the provider's, so that the state
 * knows a failed Job as failed: the program only shortens the deadline.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { V1Job } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";
import { log } from "../contract/messages.ts";
import { lastingObstacle, patience } from "./stalled.ts";

/** Runs before a Job is created. */
export const endHopelessJobs = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("end-hopeless-job", ({ newInputs }) => {
    // Without this help the Job still ends at its deadline, and Pulumi reports a cluster that does not answer.
    endIfHopeless(api, newInputs as ObjectReference).catch(() => undefined);
  });

/** Watches a Job until it has ended, without keeping the process alive. */
export async function endIfHopeless(api: ClusterApi, job: ObjectReference, limits = patience): Promise<void> {
  const obstacleOf = lastingObstacle(api, limits);
  for (;;) {
    await sleep(limits.pollMs, undefined, { ref: false });
    const live = await api.read<V1Job>(job);
    if (live?.status?.conditions?.some(({ type }) => type === "Complete" || type === "Failed")) return;
    const obstacle = live && (await obstacleOf(live));
    if (obstacle === undefined) continue;
    await log.warn(`Job ${job.metadata.namespace ?? ""}/${job.metadata.name} is given up: ${obstacle}`);
    await api.patch(job, [{ op: "add", path: "/spec/activeDeadlineSeconds", value: 1 }]);
    return;
  }
}
