/**
 * The identity of a violation: provider, object, pod template, control, container and value, and a digest of what cannot
 * be checked. Positions in lists, generated names and secrets are no part of it. Baselines and SARIF both use it.
 */
import type { Occurrence, Part, Subject } from "../crossguard/exemption.ts";
import { matches } from "../crossguard/settings.ts";
import { providerName } from "../kubernetes/clusters.ts";
import { isClusterScoped } from "../kubernetes/objects.ts";
import { redacted } from "../kubernetes/properties.ts";
import { withoutSecrets } from "../kubernetes/secrets.ts";
import { digestOf } from "./digest.ts";
import type { BaselineEntry } from "./entry.ts";
import type { GeneratedNames } from "./generated-names.ts";

/** A text as it is, without generated parts, and also without secrets. An entry may have any of them. */
type Forms = readonly [actual?: string, stable?: string, written?: string];

export function identitiesOf(subject: Subject, control: string, of: Occurrence, names: GeneratedNames): Identity[] {
  const parts = of.parts?.length ? of.parts : [{ container: of.container?.name }];
  return parts.map((part) => new Identity(subject, control, of, part, names));
}

export function objectKeyOf({ namespace, kind, name }: Partial<BaselineEntry>): string {
  return `${namespace}\n${kind}\n${name}`;
}

export class Identity {
  /** The entry that accepts exactly this violation. Nothing else of it may be shown. */
  readonly entry: BaselineEntry;
  /** The keys that entries may have for its object. */
  readonly objectKeys: readonly string[];
  private readonly subject: Subject;
  private readonly occurrence: Occurrence;
  private readonly container: Forms;
  private readonly value: Forms;
  private readonly template: Forms;
  /** Any provider stands for its cluster, so that one more provider does not make a finding new. */
  private readonly providers: readonly string[];

  constructor(subject: Subject, control: string, occurrence: Occurrence, part: Part, names: GeneratedNames) {
    const formsOf = (text: string | undefined): Forms =>
      text === undefined ? [undefined] : [text, names.stable(text), names.stable(withoutSecrets(text))];
    const { kind } = subject;
    const namespace = formsOf(isClusterScoped(kind) ? undefined : subject.namespace);
    const name = formsOf(subject.namePattern ?? subject.name);
    this.subject = subject;
    this.occurrence = occurrence;
    this.container = formsOf(part.container);
    this.value = formsOf(part.value ?? occurrence.value);
    this.template = formsOf(subject.template?.id);
    this.providers = [providerName(subject.provider), ...Object.values(subject.cluster ?? {})].map((each) =>
      names.stable(each),
    );
    this.objectKeys = [...new Set(namespace)].flatMap((at) =>
      [...new Set([...name, subject.name])].map((each) => objectKeyOf({ namespace: at, kind, name: each })),
    );
    const dropped = occurrence.dropped?.filter((capability) => withoutSecrets(capability) === capability);
    this.entry = {
      namespace: namespace[2],
      kind,
      name: name[2] ?? "",
      template: this.template[2],
      control,
      container: this.container[2],
      value: this.value[2],
      readOnly: part.readOnly,
      dropped: dropped?.length ? dropped : undefined,
      digest: part.unchecked === undefined ? undefined : digestOf(part.unchecked, names),
      provider: this.providers[0],
    };
  }

  /** Whether an entry of its object is for this violation. */
  isNamedBy(entry: BaselineEntry): boolean {
    return this.hasValueOf(entry) && this.isInExtentOf(entry);
  }

  /** Whether an entry of its object is for a violation that allows at least as much. */
  isWithin(entry: BaselineEntry): boolean {
    const { control, value } = entry;
    const { isWithin } = this.occurrence;
    if (isWithin === undefined || value === undefined || !this.isInExtentOf(entry)) return false;
    const [actual = "", stable = ""] = this.value;
    return isWithin({ control, value }, value.includes("*") ? stable : actual);
  }

  hasValueOf({ control, value }: BaselineEntry): boolean {
    if (control !== this.entry.control) return false;
    if (value === this.occurrence.value || this.value.includes(value)) return true;
    // A container's fields are no longer secret once its last secret has moved into a Secret.
    const mayBeHidden = this.occurrence.container !== undefined || this.value[1] !== this.value[2];
    return mayBeHidden && fits(value, this.value);
  }

  /** The capabilities that an entry has as dropped, and that the container now gets. */
  regainedSince({ dropped = [] }: BaselineEntry): readonly string[] {
    return dropped.filter((capability) => this.occurrence.grants?.(capability));
  }

  /** What tells it apart from the other violations that an entry accepts, to count them. It has secrets. */
  instanceOf(entry: BaselineEntry): string {
    const { urn, cluster = {}, name, template } = this.subject;
    const isVague = (text = "") => text.includes(redacted) || text.includes("*");
    const container = isVague(entry.container) && this.container[0];
    const value = isVague(entry.value) && this.hasValueOf(entry) && this.value[0];
    return JSON.stringify([urn, Object.keys(cluster)[0], name, template?.spec.path, container, value]);
  }

  private isInExtentOf(entry: BaselineEntry): boolean {
    const { container, parts } = this.occurrence;
    if (entry.provider === undefined)
      return entry.template === this.subject.template?.spec.path && entry.container === container?.name;
    if (!this.providers.includes(entry.provider) || entry.digest !== this.entry.digest) return false;
    if (!fits(entry.template, this.template) || this.regainedSince(entry).length > 0) return false;
    // A value of the pod that reaches no container allows less than one that reaches some.
    if (parts?.length === 0) return true;
    return fits(entry.container, this.container) && (!entry.readOnly || this.entry.readOnly === true);
  }
}

function fits(stored: string | undefined, forms: Forms): boolean {
  const [, stable] = forms;
  return forms.includes(stored) || (stored !== undefined && stable !== undefined && matches(stored, stable, redacted));
}
