/** Test code that both stacks share runs in full on `local`. The slower `local-production` repeats only what differs there. */
import { session } from "./session.ts";

export const isLocal = (): boolean => session().pulumi.env["PULUMI_STACK"] !== "local-production";

/** Declares a test of something that works the same way on both stacks. */
export function testOnLocal(name: string, body: () => Promise<void>): void {
  if (isLocal()) test(name, body);
}
