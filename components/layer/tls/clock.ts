import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { Refusal } from "../../contract/messages.ts";

const DAY_MS = 86_400_000;

/**
 * Certificates get their dates from this machine's clock, and the servers judge them by their own.
 * @throws Refusal if the clocks differ by more than a day
 */
export async function checkClock(api: ClusterApi): Promise<void> {
  const there = await api.time();
  const here = Date.now();
  if (there === undefined || Math.abs(here - there) <= DAY_MS) return;
  throw new Refusal(
    `The clock of this machine says ${new Date(here).toISOString()}, and that of the API server ${new Date(there).toISOString()}. ` +
      "Servers could refuse certificates from this machine, so nothing was changed. Correct the clock that is wrong, and update again",
  );
}
