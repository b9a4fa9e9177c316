import type { ReportViolation } from "@pulumi/policy";
import type { ViolationLevel } from "./settings.ts";

/** The policy SDK accepts this in place of a message, although its types do not declare it. */
export interface Violation {
  /** The whole text: the policy's description is not put before it. */
  readonly message: string;
  readonly urn?: string;
  /** @default the policy's level */
  readonly enforcementLevel?: ViolationLevel;
}

/** Reports a violation with a level of its own. */
export function send(report: ReportViolation, violation: Violation): void {
  // `toString` makes servers that expect a string show the message.
  report({ ...violation, toString: () => violation.message } as unknown as string, violation.urn);
}
