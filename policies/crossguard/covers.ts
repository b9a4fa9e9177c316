import { withoutSuffixes, type GeneratedNames } from "../baseline/generated-names.ts";
import { isClusterScoped } from "../kubernetes/objects.ts";
import type { Exemption, Occurrence, Subject } from "./exemption.ts";
import { matchesImage } from "./image-patterns.ts";
import { matches } from "./settings.ts";

/** Whether an exemption is meant for a violation, expired or not. */
export function covers(
  exemption: Exemption,
  subject: Subject,
  controls: readonly string[],
  { container, value, matchesSpelling }: Occurrence,
  names: GeneratedNames,
): boolean {
  const namespace = isClusterScoped(subject.kind) ? "" : subject.namespace;
  const image = container?.image;
  return (
    fits(exemption.control, controls) &&
    fits(exemption.kind, [subject.kind]) &&
    fits(exemption.namespace, [namespace, ...spellingsOfName(names.patternOf(namespace))]) &&
    fits(exemption.name, [subject.name, ...spellingsOfName(namePatternOf(subject))]) &&
    fits(exemption.container, [container?.name]) &&
    (matchesSpelling?.(exemption.value ?? "*") ?? fits(exemption.value, [value])) &&
    (exemption.images?.some((pattern) => image !== undefined && matchesImage(pattern, image)) ?? true)
  );
}

function fits(wildcard: string | undefined, texts: readonly (string | undefined)[]): boolean {
  return wildcard === undefined || texts.some((text) => text !== undefined && matches(wildcard, text));
}

/** Only its suffix shows that Pulumi named a release, or kustomize a ConfigMap. */
function namePatternOf({ kind, name, namePattern }: Subject): string | undefined {
  return namePattern ?? (kind === "Release" || kind === "ConfigMap" ? withoutSuffixes(name) : undefined);
}

/** A generated name as a baseline shows it, `web-*`, and as the program has it: `web`, or `web-` for `generateName`. */
function spellingsOfName(pattern: string | undefined): readonly string[] {
  return pattern === undefined ? [] : [pattern, pattern.replace(/\*$/, ""), pattern.replace(/-\*$/, "")];
}
