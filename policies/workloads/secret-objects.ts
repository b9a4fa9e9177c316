import { objectsOf, type Resource } from "../kubernetes/objects.ts";
import type { Value } from "../kubernetes/value.ts";

/** Kinds that are a Secret, or whose controller creates one with their name. */
const secretKinds = ["Secret", "SealedSecret", "ExternalSecret"];

/** The Secrets that a stack creates or refers to. */
export class SecretObjects {
  /** By name, the namespaces; undefined for an unknown one. */
  private readonly namespaces = new Map<string, Set<string | undefined>>();

  constructor(resources: readonly Resource[]) {
    for (const { kind, knownName, namespace, value } of resources.flatMap((each) => objectsOf(each, () => true))) {
      const own = secretKinds.includes(kind) ? [knownName, value.get("spec", "target", "name").content()] : [];
      for (const name of [...own, ...referencesIn(value.get("spec"), 0)])
        if (name) this.namespaces.set(name, (this.namespaces.get(name) ?? new Set()).add(namespace));
    }
  }

  /** Whether one of them may have this name and namespace. */
  has(name: string, namespace: string | undefined): boolean {
    const found = this.namespaces.get(name);
    return found !== undefined && (namespace === undefined || found.has(namespace) || found.has(undefined));
  }
}

/** The environment of a CronJob's container is the deepest place that has a reference. */
const maxDepth = 12;

/** The names in `secretName`, as of volumes, Ingresses and Certificates, and in references such as `secretKeyRef`. */
function referencesIn(value: Value, depth: number): readonly (string | undefined)[] {
  if (depth > maxDepth) return [];
  if (value.isList) return value.items().flatMap((item) => referencesIn(item, depth + 1));
  if (!value.isMap) return [];
  return value.fields().flatMap(([key, field]) => {
    if (key === "secretName") return [field.content()];
    if (key === "imagePullSecrets") return field.items().map((item) => item.get("name").content());
    return /^secret(Key)?Ref$/.test(key) ? [field.get("name").content()] : referencesIn(field, depth + 1);
  });
}
