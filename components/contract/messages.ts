/**
 * What the program tells its user. It repeats what the cluster says, such as events and log lines, which must not act on the
 * terminal.
 */
import * as pulumi from "@pulumi/pulumi";
import { printable } from "../settings/printable.ts";

export const log = {
  info: (text: string): Promise<void> => pulumi.log.info(printable(text)),
  /** Replaced by the next one, and not repeated when the update ends. */
  status: (text: string): Promise<void> => pulumi.log.info(printable(text), undefined, undefined, true),
  warn: (text: string): Promise<void> => pulumi.log.warn(printable(text)),
  error: (text: string): Promise<void> => pulumi.log.error(printable(text)),
};

/** Ends the program, or the hook of a resource, with a message that says what to do. */
export class Refusal extends pulumi.RunError {
  /** Pulumi would print it in addition to the message. */
  override readonly stack = "";

  constructor(message: string) {
    super(printable(message));
    // Fixed: the SDK would add the name of every property whose resource waits for what is refused.
    const { message: text } = this;
    Object.defineProperty(this, "message", { get: () => text, set: () => undefined });
  }
}
