import type { AlertName } from "../../../settings/index.ts";

/** Something that somebody must act on now. Its kind of problem, in contract/problems/, names its section of the runbook. */
export interface Alert {
  readonly name: AlertName;
  /** What is wrong for those who use the data. May have Prometheus' `{{ $labels.NAME }}` and `{{ $value }}`. */
  readonly summary: string;
  readonly expr: string;
  /** How long it must last: more than a rolling restart takes. */
  readonly for: string;
  /** `critical`: applications fail. `warning`: they soon will. */
  readonly severity: "critical" | "warning";
  /** What to run first. */
  readonly command: string;
}
