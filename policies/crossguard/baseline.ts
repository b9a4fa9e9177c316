import { isClusterScoped } from "../kubernetes/objects.ts";
import type { Occurrence, Subject } from "./exemption.ts";

/** An exemption for exactly one violation. It has no patterns, and an omitted field matches only its absence. */
export interface BaselineEntry {
  readonly namespace?: string;
  readonly kind: string;
  readonly name: string;
  /** Tells apart the pod templates of a custom resource. */
  readonly template?: string;
  readonly control: string;
  readonly container?: string;
  readonly value?: string;
}

const fields = ["namespace", "kind", "name", "template", "control", "container", "value"];

export const baselineSchema = {
  type: "array" as const,
  description: "Accepted findings, written by bana-policies --baseline",
  items: {
    type: "object" as const,
    additionalProperties: false,
    required: ["kind", "name", "control"],
    properties: Object.fromEntries(fields.map((field) => [field, { type: "string" as const }])),
  },
};

export function entryFor(subject: Subject, control: string, { container, value }: Occurrence): BaselineEntry {
  return {
    namespace: isClusterScoped(subject.kind) ? undefined : subject.namespace,
    kind: subject.kind,
    name: subject.namePattern ?? subject.name,
    template: subject.template?.spec.path,
    control,
    container: container?.name,
    value,
  };
}

/** JSON with the fields in a fixed order: equal for equal entries. */
export function keyOf(entry: BaselineEntry): string {
  return JSON.stringify(entry, fields);
}
