/**
 * Pulumi's provider waits for a Job until its deadline, also if its pod cannot start. The wait stays the provider's, so that the state
 * knows a failed Job as failed: the program only shortens the deadline.
 */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../client/api.ts";
import { log } from "../../contract/messages.ts";
import { firstPending } from "./lost-pods.ts";
import { podsOf, readObstacles, type Workload } from "./obstacles.ts";
import { defaultLimits, waitFor, type Pending } from "./wait.ts";
import { titleOf, writeTo } from "./writes.ts";

/** Runs before a Job is created. */
export const failBlockedJobs = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("end-hopeless-job", ({ urn, newInputs }) => {
    // After an error the Job still ends at its deadline, and Pulumi reports a cluster that does not answer.
    failIfBlocked(api, urn, newInputs as ObjectReference).catch(() => undefined);
  });

export async function failIfBlocked(api: ClusterApi, urn: string, job: ObjectReference, limits = defaultLimits) {
  let polls = 0;
  const blocked = await waitFor<Pending>(urn, limits, async () => {
    // At first a finished Job of this name may be there, which a later hook deletes.
    const live = polls++ === 0 ? undefined : await api.read<Workload>(job);
    if (live?.status?.conditions?.some(({ type }) => type === "Complete" || type === "Failed")) return undefined;
    if (live === undefined) return {};
    const pods = await podsOf(api, live, limits.pollMs);
    return { status: firstPending(pods).join(), obstacles: await readObstacles(api, live, pods) };
  });
  if (blocked?.obstacle === undefined) return;
  await log.warn(`${titleOf(job)} cannot complete: ${blocked.obstacle}\nCorrect the cause, and update again`);
  await writeTo(api, "to fail it before its deadline").patch(job, [
    { op: "add", path: "/spec/activeDeadlineSeconds", value: 1 },
  ]);
}
