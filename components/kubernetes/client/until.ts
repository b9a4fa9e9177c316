import { setTimeout as sleep } from "node:timers/promises";

/**
 * Asks again and again until nothing is pending, or the time is up. An error ends the wait.
 * @param pending what is still waited for; undefined if nothing is
 * @returns what is pending when the time is up; undefined if nothing is
 */
export async function until<Reason>(
  pending: () => Promise<Reason | undefined>,
  { timeoutMs = Infinity, pollMs = 1000 } = {},
): Promise<Reason | undefined> {
  for (const end = Date.now() + timeoutMs; ; await sleep(pollMs)) {
    const reason = await pending();
    if (reason === undefined || Date.now() > end) return reason;
  }
}
