/**
 * What the program tells its user. It repeats what the cluster says, such as events and log lines, which must not act on the
 * terminal.
 */
import * as pulumi from "@pulumi/pulumi";
import { printable } from "../settings/printable.ts";
import { freezeMessage, resourceAt } from "../workarounds/sdk.ts";

export const log = {
  info: (text: string): Promise<void> => pulumi.log.info(printable(text)),
  /** Shown in the row of a resource until the next one, and not repeated when the update ends. */
  status: (urn: string, text: string): Promise<void> =>
    pulumi.log.info(printable(text), resourceAt(urn), undefined, true),
  warn: (text: string): Promise<void> => pulumi.log.warn(printable(text)),
  error: (text: string): Promise<void> => pulumi.log.error(printable(text)),
};

/** Ends the program, or the hook of a resource, with a message that says what to do. */
export class Refusal extends pulumi.RunError {
  /** Pulumi would print it in addition to the message. */
  override readonly stack = "";

  constructor(message: string) {
    super(printable(message));
    freezeMessage(this);
  }
}
