/**
 * Chooses the placement rules for a cluster. A rule is added only if every pod has a node under it. Once added it stays, since
 * a node that is missing may be on its way back, and a changed rule restarts the pods.
 */
import type { V1Node } from "@kubernetes/client-node";
import type { NodePool, Settings } from "../settings/index.ts";
import { sameNodes } from "../settings/node-pools.ts";
import type { ClusterApi, List } from "../cluster/api.ts";
import { FreeResources } from "./free-resources.ts";
import { fewestDomains, nameOf, nodesOf, takesPods } from "./nodes.ts";
import { hasRule, nodeSelectorOf, type Placed, type Placement } from "./rules.ts";
import { replicatedStores, type ReplicatedStore, type Servers } from "./stores.ts";
import { byZone, crowded, reachOf, readVolumes, type Volumes } from "./volumes.ts";

interface Context {
  readonly cluster: ClusterApi;
  readonly pool: NodePool;
  /** The pool's nodes; undefined if the user may not list them. */
  readonly nodes: readonly V1Node[] | undefined;
  readonly volumes: () => Promise<Volumes | undefined>;
  readonly free: FreeResources;
}

const manual = 'See "Pods share a node" in docs/on-call.md';

const nodesNeeded = ({ servers }: ReplicatedStore): number =>
  Math.max(...servers.map(({ pods, perNode }) => Math.ceil(pods / perNode)));

/** Only the settings can tell that a pool has shrunk for good. */
const isDeclaredSmaller = ({ nodes }: NodePool, needed: number): boolean => nodes !== undefined && nodes.count < needed;

/** The rules, and a warning for each store that lacks its rule, or the nodes for it. */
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

async function decide(store: ReplicatedStore, context: Context): Promise<{ isLimited: boolean; warning?: string }> {
  const { pool, nodes } = context;
  const needed = nodesNeeded(store);
  if (isDeclaredSmaller(pool, needed)) return { isLimited: false };
  const inForce = await Promise.all(store.servers.map((servers) => keepsRule(store, servers, context)));
  if (inForce.every(Boolean)) {
    if (nodes === undefined || nodes.length >= needed) return { isLimited: true };
    const warning =
      `${store.title} needs ${needed} nodes and nodePools.stateful has ${nodes.length}, so some of its pods stay Pending. ` +
      "Add a node, or declare the smaller pool in nodePools.stateful.nodes";
    return { isLimited: true, warning };
  }
  if (nodes === undefined || nodes.length < fewestDomains) return { isLimited: false };
  for (const servers of store.servers) {
    const obstacle = await obstacleTo(store, servers, context);
    if (obstacle === undefined) continue;
    return {
      isLimited: false,
      warning: `${store.title}'s pods may still share a node whose loss would stop it: ${obstacle}`,
    };
  }
  return { isLimited: true };
}

/** Whether the servers have the rule, and the update neither moves them to another pool nor needs more nodes for them. */
async function keepsRule({ namespace }: ReplicatedStore, servers: Servers, { cluster, pool }: Context) {
  const { kind, name, pods, perNode } = servers;
  const group = kind === "StatefulSet" ? "apps" : "kafka.strimzi.io";
  const path = `/apis/${group}/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`;
  const { object: live } = await cluster.lookUp<Placed>(path);
  if (live === undefined || !hasRule(live)) return false;
  const isSamePool = sameNodes(nodeSelectorOf(live), pool.nodeSelector);
  return isSamePool && pods <= Math.max(live.spec?.replicas ?? 0, perNode * fewestDomains);
}

/** Why the limit per node could leave a pod Pending, and what to do. */
async function obstacleTo(store: ReplicatedStore, servers: Servers, context: Context): Promise<string | undefined> {
  const { nodes: all = [] } = context;
  const nodes = all.filter(takesPods);
  const names = (some: readonly V1Node[]) => some.map(nameOf).join(", ");
  const needed = nodesNeeded(store);
  if (all.length < needed)
    return `they need ${needed} nodes, and the pool has ${all.length}. Add nodes and update again`;
  const volumes = await context.volumes();
  if (volumes === undefined) return "this user may not list PersistentVolumes. Update once as a user who may";
  const reaches = (among: readonly V1Node[]) => reachOf(volumes, store.namespace, servers, among);
  const limit = (some: readonly V1Node[]) => some.length * servers.perNode;
  const bound = crowded(reaches(all), limit);
  if (bound) {
    const pods = bound.pods.flatMap(({ pod }) => pod ?? []);
    return pods.length < bound.pods.length
      ? "the StorageClass may put their new volumes into a zone with too few nodes. Update again when the volumes exist"
      : `the volumes of ${pods.join(", ")} can be used only on ${names(bound.nodes) || "nodes that are not in the pool"}. ` +
          `Add a node there, or replace ${pods.length - limit(bound.nodes)} of these volumes, and update again`;
  }
  if (crowded(reaches(nodes), limit)) {
    return `no pod can move to ${names(all.filter((node) => !takesPods(node)))} now. Update again when all nodes are ready and uncordoned`;
  }
  const places = await context.free.reserve(store.namespace, servers, nodes);
  const placesOn = (node: V1Node) => places.get(node) ?? 0;
  const short = crowded(reaches(nodes), (some) => some.reduce((sum, node) => sum + placesOn(node), 0));
  const full = short?.nodes.filter((node) => placesOn(node) < servers.perNode);
  return full && `too little CPU or memory is free on ${names(full)}. Make room or add a node, and update again`;
}

/**
 * Without a spare node, evicted pods wait for their own, so the budget must let all of them go. It cannot tell them from pods of
 * several nodes, so it stays at one pod where they can move. Any zone may need the spare node: new volumes can be bound to it.
 */
async function budgetOf(store: ReplicatedStore, { nodes = [], volumes }: Context): Promise<number> {
  const ofOneNode = store.servers.reduce((sum, { perNode }) => sum + perNode, 0);
  if (nodes.length <= nodesNeeded(store) || byZone(nodes).some((zone) => zone.length < 2)) return ofOneNode;
  const known = await volumes();
  const canMove = (servers: Servers) =>
    known && !crowded(reachOf(known, store.namespace, servers, nodes), (some) => (some.length - 1) * servers.perNode);
  return store.servers.every(canMove) ? 1 : ofOneNode;
}

async function largePools(cluster: ClusterApi, { nodePools }: Settings, nodes: readonly V1Node[]) {
  const deployments = await cluster.itemsAt<Placed>(
    "/apis/apps/v1/deployments?labelSelector=app.kubernetes.io/part-of%3Dbana-data-layer",
  );
  // The operator makes the poolers' Deployments, without the layer's labels.
  const poolers = await cluster.itemsAt<Placed>("/apis/apps/v1/namespaces/nx-persistent/deployments");
  const inForce = [...deployments, ...poolers].filter(hasRule).map(nodeSelectorOf);
  return Object.values(nodePools).filter(
    (pool) =>
      nodesOf(pool, nodes).length >= fewestDomains || inForce.some((labels) => sameNodes(labels, pool.nodeSelector)),
  );
}
