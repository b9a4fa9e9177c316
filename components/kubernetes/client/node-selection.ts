/** Node selectors and node affinities, as the scheduler reads them. */
import type { V1Node, V1NodeSelector, V1NodeSelectorRequirement } from "@kubernetes/client-node";

export interface NodeSelection {
  readonly nodeSelector?: Readonly<Record<string, string>> | undefined;
  readonly affinity?: {
    readonly nodeAffinity?: { readonly requiredDuringSchedulingIgnoredDuringExecution?: V1NodeSelector };
  };
}

function meets(value: string | undefined, { operator, values = [] }: V1NodeSelectorRequirement): boolean {
  if (value === undefined) return operator === "NotIn" || operator === "DoesNotExist";
  if (operator === "In") return values.includes(value);
  if (operator === "NotIn") return !values.includes(value);
  if (operator === "Gt") return Number(value) > Number(values[0]);
  if (operator === "Lt") return Number(value) < Number(values[0]);
  return operator === "Exists";
}

/** Whether a node affinity allows the node. */
export const allows = (selector: V1NodeSelector | undefined, node: V1Node): boolean =>
  selector?.nodeSelectorTerms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.every((each) => meets(node.metadata?.labels?.[each.key], each)) &&
      matchFields.every((each) => meets(node.metadata?.name, each)),
  ) ?? true;

export const selects = ({ nodeSelector = {}, affinity }: NodeSelection, node: V1Node): boolean =>
  Object.entries(nodeSelector).every(([key, value]) => node.metadata?.labels?.[key] === value) &&
  allows(affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution, node);
