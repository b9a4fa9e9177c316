/** What the pack tells `bana-policies`. Pulumi passes on only a violation's text, so that text is JSON for the command. */
import type { BaselineEntry } from "./baseline.ts";
import type { Exemption } from "./exemption.ts";

/** Set by the command, for the pack. */
export const recordsVariable = "BANA_POLICIES_RECORDS";

export const wantsRecords = (): boolean => process.env[recordsVariable] === "1";

export interface FindingRecord {
  readonly type: "finding" | "exempted";
  readonly control: string;
  readonly namespace?: string;
  readonly message: string;
  readonly details: readonly string[];
  /** Why an exemption does not apply. */
  readonly remarks: readonly string[];
  readonly why?: string;
  readonly fix?: string;
  /** What identifies each violation of the finding. */
  readonly entries: readonly BaselineEntry[];
  /** Whether a baseline may hold it. */
  readonly isAcceptable: boolean;
}

export interface UsageRecord {
  readonly type: "usage";
  /** The number of findings that the baseline accepts. */
  readonly accepted: number;
  readonly repaired: readonly BaselineEntry[];
  readonly unused: readonly Exemption[];
}
