/** Whether a stack with failover has the nodes and zones that its failover needs. */
import type { V1Node, V1PersistentVolume } from "@kubernetes/client-node";
import { bytes, cores, highest, none, total } from "../layer/capacity/amounts.ts";
import { poolsOf } from "../layer/capacity/pools.ts";
import { sumOf } from "../layer/capacity/sums.ts";
import type { PlannedResource } from "../layer/capacity/workload.ts";
import { workloadsOf } from "../layer/capacity/workloads.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { warning } from "../kubernetes/client/finding.ts";
import { allows } from "../kubernetes/client/node-selection.ts";
import { usesCloudNativePg } from "../layer/operators/installed.ts";
import { nodesOf, zoneOf } from "../layer/placement/nodes.ts";
import { replicatedStores } from "../layer/placement/stores.ts";
import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import type { Check } from "./check.ts";

const hasFailover = (settings: Settings) =>
  (usesCloudNativePg(settings) && settings.postgresql.instances > 1) ||
  settings.redis.replicasPerMaster > 0 ||
  settings.typesense.replicas > 1;

const statefulNodes = async (cluster: ClusterApi, { nodePools }: Settings) =>
  nodesOf(nodePools.stateful, await cluster.itemsAt<V1Node>("/api/v1/nodes"));

export const checkTwoNodes: Check = async (cluster, settings, planned) => {
  const { elastic, nodes: declared } = settings.nodePools.stateful;
  const count = (await statefulNodes(cluster, settings)).length || declared?.count;
  if (elastic || count !== 2 || !hasFailover(settings)) return [];
  const { postgresql, redis } = settings;
  const commands = [
    usesCloudNativePg(settings) && postgresql.instances > 2 && setCommand("postgresql.instances", 2),
    usesCloudNativePg(settings) &&
      postgresql.synchronousReplicas > 0 &&
      setCommand("postgresql.synchronousReplicas", 0),
    redis.minReplicasToWrite > 0 && setCommand("redis.minReplicasToWrite", 0),
  ].filter((command) => command !== false);
  return [
    warning(
      "nodePools.stateful has two nodes, and a quorum on two nodes does not survive the loss of the fuller one. Either:\n" +
        `  1. Add a third node, with ${thirdOf(settings, planned)} free (docs/capacity.md).\n` +
        `  2. Stay on two${commands.length > 0 ? `, with ${commands.join(", ")}` : ""}. PostgreSQL then survives the loss of either ` +
        "node, but a failover may lose its last commits. Kafka, Redis and Typesense each stop with the node that has most of their " +
        'pods, until it is back. See docs/placement.md, "Two nodes"',
    ),
  ];
};

/** A third of what the pool's pods request, and at least what the largest one does. */
function thirdOf({ nodePools }: Settings, planned: readonly PlannedResource[]): string {
  const workloads = poolsOf(workloadsOf(planned), nodePools)[0]?.workloads.filter(({ ends }) => !ends) ?? [];
  const all = total(workloads.map((workload) => sumOf(workload).requests));
  const third = { cpu: all.cpu / 3, memory: all.memory / 3 };
  const { cpu, memory } = [third, ...workloads.map(({ pod }) => pod.requests)].reduce(highest, none);
  return `at least ${cores(Math.ceil(cpu))} CPU and ${bytes(Math.ceil(memory / 2 ** 30) * 2 ** 30)}`;
}

/** Zones are only preferred, so a pool that grows from one zone can get all volumes there. */
export const checkZones: Check = async (cluster, settings) => {
  const nodes = await statefulNodes(cluster, settings);
  const zonesOf = (some: readonly V1Node[]) => [...new Set(some.flatMap((node) => zoneOf(node) ?? []))];
  if (!hasFailover(settings) || zonesOf(nodes).length < 2) return [];
  const volumes = await cluster.itemsAt<V1PersistentVolume>("/api/v1/persistentvolumes");
  const stores = replicatedStores(settings).flatMap(({ namespace, servers }) =>
    // Strimzi puts the number of the volume before the pod's name.
    servers.map(({ prefix }) => ({ namespace, name: prefix, claim: `data-(0-)?${prefix}` })),
  );
  const { active } = settings.postgresql;
  const postgresql = usesCloudNativePg(settings) ? [{ namespace: "nx-persistent", name: active, claim: active }] : [];
  return [...postgresql, ...stores].flatMap(({ namespace, name, claim }) => {
    const own = volumes.filter(
      ({ spec, status }) =>
        status?.phase === "Bound" &&
        spec?.claimRef?.namespace === namespace &&
        new RegExp(`^${claim}-\\d+$`).test(spec.claimRef.name ?? ""),
    );
    const [zone, ...others] = zonesOf(
      nodes.filter((node) => own.some(({ spec }) => allows(spec?.nodeAffinity?.required, node))),
    );
    if (own.length < 2 || zone === undefined || others.length > 0) return [];
    return warning(
      `All volumes of ${name} are in zone ${zone}, whose loss would stop it, although nodePools.stateful has several zones. ` +
        'Replace them one at a time: docs/placement.md, "Zones"',
    );
  });
};
