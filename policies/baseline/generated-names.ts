import { objectsOf, type Resource } from "../kubernetes/objects.ts";

/** Pulumi's eight hexadecimal digits, unless they are a date, and kustomize's hash of ten characters. */
const suffix = /(?<=[a-z0-9]-)(?!20\d\d[01]\d[0-3]\d\b)([0-9a-f]{8}|[24-9bcdfghkmt]{10})(?![a-z0-9])/g;

/** The text with `*` for each suffix that looks generated. */
export function withoutSuffixes(text: string): string {
  return text.replace(suffix, "*");
}

/** The names that tools generate, which change when an object is replaced. */
export class GeneratedNames {
  private readonly patterns = new Map<string, string>();
  private readonly seen = new WeakSet<object>();

  /** Pulumi sends a resource before those that use its name. */
  learn(resources: readonly Resource[]): void {
    for (const resource of resources) {
      if (this.seen.has(resource.props as object)) continue;
      this.seen.add(resource.props as object);
      for (const { name, namePattern } of objectsOf(resource, () => true))
        if (namePattern !== undefined && name !== resource.name) this.patterns.set(name, namePattern);
    }
  }

  /** `NAME-*` if a tool has generated this name. */
  patternOf(name: string | undefined): string | undefined {
    return name === undefined ? undefined : this.patterns.get(name);
  }

  /** The text with `*` for the generated part of each name in it. */
  stable(text: string): string {
    return withoutSuffixes(text.replace(/[a-z0-9-]+\*?/g, (name) => this.patterns.get(name) ?? name));
  }
}
