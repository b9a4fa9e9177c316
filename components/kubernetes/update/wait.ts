/** How an update waits for a rollout, a Job or a PostgreSQL cluster: as long as it makes progress and no obstacle lasts. */
import { setTimeout as sleep } from "node:timers/promises";
import { log } from "../../contract/messages.ts";

export const defaultLimits = {
  /** Longest time without progress. */
  progressDeadlineMs: 20 * 60_000,
  /** How long an obstacle may last. In this time the kubelet retries an image or a container three times. */
  failureGraceMs: 75_000,
  pollMs: 2000,
};

export type Limits = Readonly<typeof defaultLimits> & {
  /** Brings the next poll forward. */
  readonly wake?: AbortSignal;
};

/** What one poll finds of an object that is not ready. */
export interface Pending {
  /** Pulumi shows this in the resource's row: "2 of 3 pods are ready". */
  readonly status?: string;
  /** Progress is a stage that was not seen before, so a flapping pod makes none. @default this time does not count */
  readonly stage?: string | undefined;
  /** How long this stage may take, if that is longer than the progress deadline. */
  readonly needsMs?: number;
  /** What waiting will probably not fix, by the name of the pod or object. */
  readonly obstacles?: ReadonlyMap<string, string>;
}

/**
 * Does not keep the process alive: the engine does, as long as it needs the result.
 * @param poll resolves with undefined when the object is ready
 * @returns undefined when the object is ready; otherwise the last poll, with the obstacle if one has lasted too long
 */
export async function waitFor<Found extends Pending>(
  urn: string,
  { progressDeadlineMs, failureGraceMs, pollMs, wake }: Limits,
  poll: () => Promise<Found | undefined>,
): Promise<(Found & { readonly obstacle?: string }) | undefined> {
  const stages = new Set<string>();
  // The times are summed, because a container in CrashLoopBackOff runs in between.
  const lasted = new Map<string, number>();
  const pause = () =>
    sleep(pollMs, undefined, { ref: false, signal: wake?.aborted ? undefined : wake }).catch(() => undefined);
  for (let [idleMs, time, shown] = [0, Date.now(), ""]; ; await pause()) {
    const found = await poll();
    if (found === undefined) return undefined;
    const { status = shown, stage, needsMs = 0, obstacles = new Map<string, string>() } = found;
    const [line = status] = obstacles.values();
    if (line !== shown) void log.status(urn, line);
    for (const [name, obstacle] of obstacles) {
      const lastedMs = (lasted.get(name) ?? 0) + pollMs;
      if (lastedMs > failureGraceMs) return { ...found, obstacle };
      lasted.set(name, lastedMs);
    }
    if (stage !== undefined) {
      idleMs = stages.has(stage) ? idleMs + Date.now() - time : 0;
      if (idleMs > Math.max(progressDeadlineMs, needsMs)) return found;
      stages.add(stage);
    }
    [time, shown] = [Date.now(), line];
  }
}
