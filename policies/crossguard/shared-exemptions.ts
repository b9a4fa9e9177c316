import { keyOf, type BaselineEntry } from "./baseline.ts";
import type { Exemption } from "./exemption.ts";
import type { UsageRecord } from "./records.ts";
import { matches, type Settings } from "./settings.ts";

/** The settings of the policy `exemptions`. */
export interface SharedSettings extends Pick<Settings, "namespaces"> {
  /** Exemptions from all policies. */
  readonly list?: readonly Exemption[];
  /** Policies and controls, with `*`, from which objects may exempt themselves by annotation. @default none */
  readonly annotations?: readonly string[];
  /** Accepted findings, written by `bana-policies --baseline`. */
  readonly baseline?: readonly BaselineEntry[];
}

/** The exemptions that all policies of a pack share, with a record of which ones were used. */
export class SharedExemptions {
  list: readonly Exemption[] = [];
  annotations: readonly string[] = [];
  private baseline: ReadonlyMap<string, BaselineEntry> = new Map();
  private readonly used = new Set<Exemption | BaselineEntry>();
  private accepted = 0;

  /** Begins the analysis of a stack. */
  load({ list = [], annotations = [], baseline = [] }: SharedSettings): void {
    this.list = list;
    this.annotations = annotations;
    this.baseline = new Map(baseline.map((entry) => [keyOf(entry), entry]));
    this.used.clear();
    this.accepted = 0;
  }

  /** Whether objects may exempt themselves from a finding of these controls. */
  mayBeAnnotated(controls: readonly string[]): boolean {
    return this.annotations.some((allowed) => controls.some((control) => matches(allowed, control)));
  }

  accepts(entry: BaselineEntry): boolean {
    return this.baseline.size > 0 && this.baseline.has(keyOf(entry));
  }

  noteUse(exemption: Exemption): void {
    this.used.add(exemption);
  }

  /** Counts one finding that these entries of the baseline accept. */
  noteAccepted(entries: readonly BaselineEntry[]): void {
    this.accepted += 1;
    for (const entry of entries) this.used.add(this.baseline.get(keyOf(entry)) ?? entry);
  }

  get usage(): UsageRecord {
    return {
      type: "usage",
      accepted: this.accepted,
      repaired: [...this.baseline.values()].filter((entry) => !this.used.has(entry)),
      unused: this.list.filter((exemption) => !this.used.has(exemption)),
    };
  }
}
