/**
 * Chooses the placement rules for a cluster. A rule is added only if every pod has a node under it. Once added it stays, since
 * a node that is missing may be on its way back, and a changed rule restarts the pods.
 */
import type { V1Node } from "@kubernetes/client-node";
import { setCommand } from "../../settings/commands.ts";
import type { NodePool, Settings } from "../../settings/index.ts";
import { sameNodes } from "../../settings/node-pools.ts";
import type { ClusterApi, List } from "../../kubernetes/client/api.ts";
import type { PodStatus } from "../../kubernetes/client/container-problems.ts";
import { Refusal } from "../../contract/messages.ts";
import { ofLayer } from "../../contract/names.ts";
import { readDownPods } from "../../kubernetes/update/lost-pods.ts";
import { FreeResources } from "./free-resources.ts";
import { fewestDomains, nameOf, nodesOf, takesPods } from "./nodes.ts";
import { hasRule, nodeSelectorOf, type Placed, type Placement } from "./rules.ts";
import { replicatedStores, type ReplicatedStore, type Servers } from "./stores.ts";
import { byZone, crowded, reachOf, readVolumes, type Reach, type Volumes } from "./volumes.ts";

interface Context {
  readonly cluster: ClusterApi;
  readonly pool: NodePool;
  /** The pool's nodes; undefined if the user may not list them. */
  readonly nodes: readonly V1Node[] | undefined;
  readonly volumes: () => Promise<Volumes | undefined>;
  readonly free: FreeResources;
}

const manual = 'See "Pods share a node" in docs/on-call.md';

const orElastic = () =>
  `If the pool gets nodes when pods need them: ${setCommand("nodePools.stateful.elastic", "true")}`;

const names = (nodes: readonly V1Node[]) => nodes.map(nameOf).join(", ");

const nodesNeeded = ({ servers }: ReplicatedStore): number =>
  Math.max(...servers.map(({ pods, perNode }) => Math.ceil(pods / perNode)));

/** Only the settings can tell that a pool has shrunk for good. */
const isDeclaredSmaller = ({ nodes }: NodePool, needed: number): boolean => nodes !== undefined && nodes.count < needed;

/**
 * The rules, and a warning for each store that lacks its rule, or the nodes for it.
 * @throws Refusal if a store would outgrow the nodes that its rule needs
 */
export async function choosePlacement(
  cluster: ClusterApi,
  settings: Settings,
): Promise<Placement & { readonly warnings: readonly string[] }> {
  const all = (await cluster.lookUp<List<V1Node>>("/api/v1/nodes")).object?.items;
  const pool = settings.nodePools.stateful;
  const volumes = () => readVolumes(cluster, settings.cluster.storageClass);
  const context = { cluster, pool, nodes: all && nodesOf(pool, all), volumes, free: new FreeResources(cluster) };
  const [stores, warnings]: [Placement["stores"][number][], string[]] = [[], []];
  // One after the other: they compete for the free resources.
  for (const store of replicatedStores(settings)) {
    const { isLimited, warning } = await decide(store, context);
    if (isLimited) stores.push({ ...store, maxUnavailable: await budgetOf(store, context) });
    if (warning !== undefined) warnings.push(`${warning}. ${manual}`);
  }
  return { stores, pools: await largePools(cluster, settings, all ?? []), warnings };
}

/** For all of a store's servers together: they share a budget, which is safe above one only if each of them is limited. */
async function decide(
  store: ReplicatedStore,
  context: Context,
): Promise<{ isLimited: boolean; warning?: string | undefined }> {
  const { pool, nodes } = context;
  const needed = nodesNeeded(store);
  const limited = await Promise.all(store.servers.map((servers) => limitedPods(store, servers, context)));
  const isInForce = limited.every((pods) => pods !== undefined);
  if (isDeclaredSmaller(pool, needed)) {
    const warning = `${store.title} loses its limit per node, which needs ${needed} nodes in nodePools.stateful.nodes`;
    return { isLimited: false, ...(isInForce && { warning }) };
  }
  if (isInForce) return { isLimited: true, warning: await shortageOf(store, limited, context) };
  if (!pool.elastic && (nodes === undefined || (nodes.length < fewestDomains && !pool.nodes)))
    return { isLimited: false };
  for (const servers of store.servers) {
    const obstacle = (await obstacleTo(store, servers, context)) ?? (await obstacleToRestart(store, servers, context));
    if (obstacle === undefined) continue;
    return {
      isLimited: false,
      warning: `${store.title}'s pods may still share a node whose loss would stop it: ${obstacle}`,
    };
  }
  return { isLimited: true };
}

const groups = {
  StatefulSet: "apps",
  PodDisruptionBudget: "policy",
  Kafka: "kafka.strimzi.io",
  KafkaNodePool: "kafka.strimzi.io",
};

async function readLive(cluster: ClusterApi, namespace: string, { kind, name }: Servers | ReplicatedStore["budget"]) {
  const path = `/apis/${groups[kind]}/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`;
  return (await cluster.lookUp<Placed>(path)).object;
}

/** How many of the servers there are; undefined unless they have the rule, and stay in their pool. */
async function limitedPods({ namespace }: ReplicatedStore, servers: Servers, { cluster, pool }: Context) {
  const live = await readLive(cluster, namespace, servers);
  return live && hasRule(live) && sameNodes(nodeSelectorOf(live), pool.nodeSelector) ? live.spec?.replicas : undefined;
}

/**
 * Why a rule in force leaves pods Pending, and what to do.
 * @param present the number of pods that each of the store's servers has now
 */
async function shortageOf(store: ReplicatedStore, present: readonly number[], { pool, nodes, volumes }: Context) {
  if (nodes === undefined) return undefined;
  const needed = nodesNeeded(store);
  if (nodes.length < needed && !pool.elastic) {
    const lack = `${store.title} needs ${needed} nodes and nodePools.stateful has ${nodes.length}`;
    const fix = `Add a node, or give up the limit per node by declaring the smaller pool in nodePools.stateful.nodes. ${orElastic()}`;
    const needsMore = ({ pods, perNode }: Servers, at: number) =>
      pods > Math.max(present[at] ?? 0, perNode * fewestDomains);
    if (store.servers.some(needsMore)) throw new Refusal(`${lack}; nothing was changed. ${fix}`);
    return `${lack}, so some of its pods stay Pending. ${fix}`;
  }
  const known = await volumes();
  const [cause] = store.servers.flatMap(
    (servers) => (known && crowdedVolumes(reachOf(known, store.namespace, servers, nodes), servers)) ?? [],
  );
  return cause && `${store.title} has pods that stay Pending: ${cause}`;
}

/** Existing volumes that have too few nodes under the limit, and what to do. */
function crowdedVolumes(reaches: readonly Reach[], { perNode }: Servers): string | undefined {
  const existing = reaches.filter(({ pod }) => pod !== undefined);
  const found = crowded(existing, (nodes) => nodes.length * perNode);
  if (found === undefined) return undefined;
  const { pods, nodes } = found;
  return (
    `the volumes of ${pods.map(({ pod }) => pod).join(", ")} can be used only on ${names(nodes) || "nodes that are not in the pool"}. ` +
    `Add a node there, or replace ${pods.length - nodes.length * perNode} of these volumes`
  );
}

/** A new rule restarts the pods, which would be refused although nobody has changed a setting. */
async function obstacleToRestart({ namespace }: ReplicatedStore, { prefix }: Servers, { cluster }: Context) {
  const pods = await cluster.itemsAt<PodStatus>(`/api/v1/namespaces/${namespace}/pods`);
  const own = pods.filter(({ metadata }) => metadata.name.replace(/-\d+$/, "") === prefix);
  const [down] = await readDownPods(cluster, own);
  return down && `${down.cause}. Update again when it runs`;
}

/** Why the limit per node could leave a pod Pending, and what to do. */
async function obstacleTo(store: ReplicatedStore, servers: Servers, context: Context): Promise<string | undefined> {
  const { pool, nodes: all = [] } = context;
  // A Pending pod is what makes such a pool grow.
  if (pool.elastic) return undefined;
  const nodes = all.filter(takesPods);
  const needed = nodesNeeded(store);
  if (all.length < needed)
    return `they need ${needed} nodes, and the pool has ${all.length}. Add nodes and update again. ${orElastic()}`;
  const volumes = await context.volumes();
  if (volumes === undefined) return "this user may not list PersistentVolumes. Update once as a user who may";
  const reaches = (among: readonly V1Node[]) => reachOf(volumes, store.namespace, servers, among);
  const limit = (some: readonly V1Node[]) => some.length * servers.perNode;
  const bound = crowdedVolumes(reaches(all), servers);
  if (bound !== undefined) return `${bound}, and update again`;
  if (crowded(reaches(all), limit))
    return "the StorageClass may put their new volumes into a zone with too few nodes. Update again when the volumes exist";
  if (crowded(reaches(nodes), limit)) {
    return `no pod can move to ${names(all.filter((node) => !takesPods(node)))} now. Update again when all nodes are ready and uncordoned`;
  }
  const places = await context.free.reserve(store.namespace, servers, nodes);
  const placesOn = (node: V1Node) => places.get(node) ?? 0;
  const short = crowded(reaches(nodes), (some) => some.reduce((sum, node) => sum + placesOn(node), 0));
  const full = short?.nodes.filter((node) => placesOn(node) < servers.perNode);
  return full && `too little CPU or memory is free on ${names(full)}. Make room or add a node, and update again`;
}

async function budgetOf(store: ReplicatedStore, context: Context): Promise<number> {
  const { cluster, pool, nodes = [] } = context;
  if (pool.elastic) return 1;
  const budget = await budgetOn(nodes.filter(takesPods), store, context);
  if (budget === (await budgetOn(nodes, store, context))) return budget;
  // Nobody knows whether a node that is away will come back, or has been replaced.
  const { spec } = (await readLive(cluster, store.namespace, store.budget)) ?? {};
  return (spec?.kafka?.template?.podDisruptionBudget ?? spec)?.maxUnavailable ?? budget;
}

/**
 * Without a spare node, evicted pods wait for their own, so the budget must let all of them go. It cannot tell them from pods of
 * several nodes, so it stays at one pod where they can move. Any zone may need the spare node: new volumes can be bound to it.
 */
async function budgetOn(nodes: readonly V1Node[], store: ReplicatedStore, { volumes }: Context): Promise<number> {
  const ofOneNode = store.servers.reduce((sum, { perNode }) => sum + perNode, 0);
  if (nodes.length <= nodesNeeded(store) || byZone(nodes).some((zone) => zone.length < 2)) return ofOneNode;
  const known = await volumes();
  const canMove = (servers: Servers) =>
    known && !crowded(reachOf(known, store.namespace, servers, nodes), (some) => (some.length - 1) * servers.perNode);
  return store.servers.every(canMove) ? 1 : ofOneNode;
}

async function largePools(cluster: ClusterApi, { nodePools }: Settings, nodes: readonly V1Node[]) {
  const deployments = await cluster.itemsAt<Placed>(`/apis/apps/v1/deployments?${ofLayer}`);
  // The operator makes the poolers' Deployments, without the layer's labels.
  const poolers = await cluster.itemsAt<Placed>("/apis/apps/v1/namespaces/nx-persistent/deployments");
  const inForce = [...deployments, ...poolers].filter(hasRule).map(nodeSelectorOf);
  return Object.values<NodePool>(nodePools).filter(
    (pool) =>
      pool.elastic === true ||
      nodesOf(pool, nodes).length >= fewestDomains ||
      inForce.some((labels) => sameNodes(labels, pool.nodeSelector)),
  );
}
