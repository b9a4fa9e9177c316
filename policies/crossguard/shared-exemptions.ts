import { Baseline } from "../baseline/baseline.ts";
import type { BaselineEntry } from "../baseline/entry.ts";
import { GeneratedNames } from "../baseline/generated-names.ts";
import type { Resource } from "../kubernetes/objects.ts";
import type { Exemption } from "./exemption.ts";
import { wantsRecords, type UsageRecord } from "./records.ts";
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
  baseline = new Baseline([]);
  names = new GeneratedNames();
  private readonly providers = new Set<string>();
  private readonly used = new Set<Exemption>();
  /** The controls that an unknown value has kept from a verdict. */
  private readonly undetermined = new Set<string>();
  private readonly claims = new Map<string, string>();
  private readonly isForCommand = wantsRecords();
  private accepted = 0;

  /** Begins the analysis of a stack. */
  load({ list = [], annotations = [], baseline = [] }: SharedSettings): void {
    this.list = list;
    this.annotations = annotations;
    this.baseline = new Baseline(baseline);
    this.names = new GeneratedNames();
    this.providers.clear();
    this.used.clear();
    this.undetermined.clear();
    this.claims.clear();
    this.accepted = 0;
  }

  /** Whether objects may exempt themselves from a finding of these controls. */
  mayBeAnnotated(controls: readonly string[]): boolean {
    return this.annotations.some((allowed) => controls.some((control) => matches(allowed, control)));
  }

  /** Learns from resources what findings about other resources need. */
  observe(resources: readonly Resource[]): void {
    for (const { type, urn } of resources) if (type === "pulumi:providers:kubernetes") this.providers.add(urn);
    // Of the names of other objects, exemptions need only those of namespaces.
    this.names.learn(this.needsIdentities ? resources : resources.filter(({ type }) => type.endsWith(":Namespace")));
  }

  get needsIdentities(): boolean {
    return this.isForCommand || !this.baseline.isEmpty;
  }

  get hasSeveralProviders(): boolean {
    return this.providers.size > 1;
  }

  noteUse(exemption: Exemption): void {
    this.used.add(exemption);
  }

  /** Entries and exemptions for these controls may be needed once all values are known, so none counts as unused. */
  noteUndetermined(controls: readonly string[]): void {
    for (const control of controls) this.undetermined.add(control);
  }

  /** Leaves a report to the first policy that asks for it. @returns whether that is this policy */
  claim(report: string, policy: string): boolean {
    if (!this.claims.has(report)) this.claims.set(report, policy);
    return this.claims.get(report) === policy;
  }

  /** Counts one finding that the baseline accepts. */
  noteAccepted(): void {
    this.accepted += 1;
  }

  get usage(): UsageRecord {
    const mayBeNeeded = ({ control = "*" }: Exemption) => [...this.undetermined].some((each) => matches(control, each));
    return {
      type: "usage",
      accepted: this.accepted,
      ...this.baseline.usage(this.undetermined),
      unused: this.list.filter((exemption) => !this.used.has(exemption) && !mayBeNeeded(exemption)),
    };
  }
}
