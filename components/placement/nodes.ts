/** Which nodes a pod or a volume may use, by the scheduler's rules. */
import type { V1Node, V1NodeSelector, V1NodeSelectorRequirement, V1Taint } from "@kubernetes/client-node";

export const hostnameLabel = "kubernetes.io/hostname";
export const zoneLabel = "topology.kubernetes.io/zone";

/** With fewer nodes or zones, one of them always has half of a quorum. */
export const fewestDomains = 3;

/** How many of a store's pods may be lost together: a minority of a quorum, or one pod of each of Redis' three shards. */
export const expendable = (pods: number): number => Math.ceil(pods / fewestDomains);

/** A node pool of the settings, or a pod's spec. */
export interface NodeChoice {
  readonly nodeSelector?: Readonly<Record<string, string>> | undefined;
  readonly tolerations?: readonly Partial<Record<"key" | "operator" | "value" | "effect", string | undefined>>[];
  readonly affinity?: {
    readonly nodeAffinity?: { readonly requiredDuringSchedulingIgnoredDuringExecution?: V1NodeSelector };
  };
}

export const nameOf = ({ metadata }: V1Node): string => metadata?.name ?? "";

export const zoneOf = ({ metadata }: V1Node): string | undefined => metadata?.labels?.[zoneLabel];

export const isLost = ({ status }: V1Node): boolean =>
  status?.conditions?.some(({ type, status }) => type === "Ready" && status !== "True") ?? false;

export const takesPods = (node: V1Node): boolean => !isLost(node) && node.spec?.unschedulable !== true;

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
      matchFields.every((each) => meets(nameOf(node), each)),
  ) ?? true;

export const selects = ({ nodeSelector = {}, affinity }: NodeChoice, node: V1Node): boolean =>
  Object.entries(nodeSelector).every(([key, value]) => node.metadata?.labels?.[key] === value) &&
  allows(affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution, node);

/** Taints for a node's condition, such as a cordon, which end with it. */
const temporary =
  /^node\.(kubernetes\.io\/(not-ready|unreachable|unschedulable|out-of-service|[a-z]+-pressure|network-unavailable)|cloudprovider\.)/;

const tolerates = ({ tolerations = [] }: NodeChoice, taint: V1Taint): boolean =>
  tolerations.some(
    ({ key, operator, value, effect }) =>
      (key === undefined || key === taint.key) &&
      (effect === undefined || effect === taint.effect) &&
      (operator === "Exists" || (value ?? "") === (taint.value ?? "")),
  );

/** The permanent taints that keep these pods off the node. */
export const blockingTaints = (choice: NodeChoice, { spec }: V1Node): readonly V1Taint[] =>
  (spec?.taints ?? []).filter(
    (taint) => taint.effect !== "PreferNoSchedule" && !temporary.test(taint.key) && !tolerates(choice, taint),
  );

/** The nodes of a pool, including those that are cordoned or lost. */
export const nodesOf = (choice: NodeChoice, nodes: readonly V1Node[]): readonly V1Node[] =>
  nodes.filter((node) => selects(choice, node) && blockingTaints(choice, node).length === 0);
