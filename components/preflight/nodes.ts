import { setCommand } from "../settings/commands.ts";
import type { NodePool, Settings } from "../settings/index.ts";
import { kindOf, type PlannedResource } from "../capacity/workload.ts";
import { workloadsOf } from "../capacity/workloads.ts";
import { warning, type Finding } from "../cluster/finding.ts";
import type { ClusterApi, List } from "../cluster/api.ts";

interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

interface Node {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly spec: { readonly taints?: readonly Taint[] };
}

const hasLabels = (nodeSelector: NodePool["nodeSelector"]) => (node: Node) =>
  Object.entries(nodeSelector).every(([key, value]) => node.metadata.labels?.[key] === value);

/** Taints that the cluster sets for a node's condition, such as a cordon, and takes away again. */
const condition =
  /^node\.(kubernetes\.io\/(not-ready|unreachable|unschedulable|[a-z]+-pressure|network-unavailable)|cloudprovider\.)/;

const isLasting = ({ key, effect }: Taint) => effect !== "PreferNoSchedule" && !condition.test(key);

const tolerates = (tolerations: NodePool["tolerations"], taint: Taint): boolean =>
  tolerations.some(
    ({ key, operator, value, effect }) =>
      (key === undefined || key === taint.key) &&
      (effect === undefined || effect === taint.effect) &&
      (operator === "Exists" || (value ?? "") === (taint.value ?? "")),
  );

const refusing = ({ tolerations }: NodePool, { spec }: Node): readonly Taint[] =>
  (spec.taints ?? []).filter((taint) => isLasting(taint) && !tolerates(tolerations, taint));

/**
 * Whether there are nodes for each pool, with the labels that Kafka's racks need, and one for each server that must have its own.
 * Only warnings: a pool that grows by itself begins without nodes.
 */
export async function checkNodes(
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const { object: list } = await cluster.lookUp<List<Node>>("/api/v1/nodes");
  if (!list) return [];
  const { stateful } = settings.nodePools;
  const nodes = list.items
    .filter(hasLabels(stateful.nodeSelector))
    .filter((node) => refusing(stateful, node).length === 0);
  const texts = [
    ...(["stateful", "default"] as const).flatMap((name) => withoutNodes(name, settings.nodePools[name], list.items)),
    ...(nodes.length > 0 ? [...withoutRack(settings, nodes), ...tooFew(planned, nodes.length)] : []),
  ];
  return texts.map(warning);
}

function withoutNodes(name: string, pool: NodePool, nodes: readonly Node[]): readonly string[] {
  const labeled = nodes.filter(hasLabels(pool.nodeSelector));
  const wait = "its pods wait until there is one";
  if (labeled.length === 0) {
    const labels = Object.entries(pool.nodeSelector).map(([key, value]) => `${key}=${value}`);
    return [
      `nodePools.${name}: no node has ${labels.join(" and ")}; ${wait}. Label nodes with \`kubectl label nodes NODE ` +
        `${labels.join(" ")}\`, or take all: ` +
        setCommand(["nodePools", name, "nodeSelector", "kubernetes.io/os"], "linux"),
    ];
  }
  if (labeled.some((node) => refusing(pool, node).length === 0)) return [];
  const [{ key }] = labeled.flatMap((node) => refusing(pool, node)) as [Taint];
  return [
    `nodePools.${name}: every node of it has a taint that its pods do not tolerate, such as ${key}; ${wait}. Tolerate it: ` +
      `${setCommand(["nodePools", name, "tolerations", 0, "key"], key)} and ` +
      setCommand(["nodePools", name, "tolerations", 0, "operator"], "Exists"),
  ];
}

function withoutRack({ kafka }: Settings, nodes: readonly Node[]): readonly string[] {
  const key = kafka.strimzi.rackTopologyKey;
  const without = nodes.filter(({ metadata }) => metadata.labels?.[key] === undefined);
  if (kafka.implementation !== "strimzi" || without.length === 0) return [];
  return [
    `kafka.strimzi.rackTopologyKey: ${without.map(({ metadata }) => metadata.name).join(", ")} ${without.length === 1 ? "lacks" : "lack"} the ` +
      `label ${key}, and Kafka runs only on nodes that have it. Label them; or, on nodes without zones, set it with ` +
      setCommand("kafka.strimzi.rackTopologyKey", "kubernetes.io/hostname"),
  ];
}

function tooFew(planned: readonly PlannedResource[], nodes: number): readonly string[] {
  const clusters = workloadsOf(
    planned.filter((resource) => kindOf(resource) === "Cluster" || kindOf(resource) === "ObjectStore"),
  );
  return clusters
    .filter(({ apart, pods }) => apart && pods > nodes)
    .map(
      ({ name, pods }) =>
        `postgresql.spread: each of the ${pods} servers of ${name} needs a node of its own, and nodePools.stateful has ` +
        `${nodes}; the others wait. Add nodes, or let them share: ` +
        setCommand("postgresql.spread", "preferred"),
    );
}
