import type { Occurrence } from "../crossguard/exemption.ts";
import type { Rule, Violation } from "./check.ts";
import type { Container, Pod } from "./pod.ts";

/** One forbidden or missing value of a pod. */
export interface FieldOccurrence extends Occurrence {
  readonly path: string;
  readonly container: Container | undefined;
  readonly value: string;
}

/**
 * Everything in a pod that violates a rule. Kubernetes' message omits containers with a missing field while others set
 * a forbidden value; an exemption for the latter must not hide the former.
 */
export function occurrencesOf(pod: Pod, rule: Rule): readonly FieldOccurrence[] {
  const violation = rule(pod);
  if (violation === undefined) return [];
  const named = new Set(violation.containers);
  const hidden = rule({ ...pod, containers: pod.containers.filter((container) => !named.has(container)) });
  return [...split(violation), ...(hidden ? split(hidden).filter(({ container }) => container !== undefined) : [])];
}

function split({ fields, containers }: Violation): readonly FieldOccurrence[] {
  const byPath = new Map(containers.map((container) => [container.path, container]));
  return fields.flatMap(({ path, value: shown, values = [shown.replace(/^"|"$/g, "")] }) => {
    const container = byPath.get(/^.*ontainers\[\d+\]/.exec(path)?.[0] ?? "");
    return values.map((value) => ({ path, container, value }));
  });
}

/** The violation that consists of some occurrences only: in Kubernetes' words if they are those of whole containers. */
export function narrowed(whole: Violation, pod: Pod, rule: Rule, some: readonly FieldOccurrence[]): Violation {
  const kept = new Set(some.map(({ container }) => container));
  const smaller = { ...pod, containers: pod.containers.filter((container) => kept.has(container)) };
  if (occurrencesOf(smaller, rule).length === some.length) return rule(smaller) ?? whole;
  const texts = some.map(({ container, value }) => (container ? `container "${container.name}": ${value}` : value));
  return { ...whole, detail: texts.join(", "), fields: some };
}
