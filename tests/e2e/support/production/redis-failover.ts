import { eventually } from "../../../support/eventually.ts";
import { containerProcess } from "../processes.ts";
import {
  type ClusterNode,
  isMaster,
  missing,
  redisCli,
  redisPod,
  redisPodsReady,
  settledNodes,
  startRedisWriter,
} from "../redis.ts";

/** Pods of three masters with two replicas each, in Pulumi.local-production.yaml. */
export const pods = 9;

/** The specification's limit for a failover of Redis, in seconds. */
export const limit = 15;

const repaired = { timeout: 180 };

/** The pod of a node. */
export const podOf = ({ host }: ClusterNode) => ({ ...redisPod(0), name: host });

const isInUse = (node: ClusterNode): boolean => isMaster(node) && node.slots !== "";

/** Waits until all nodes are seen and two replicas follow every master, and returns the nodes. */
export async function whole(): Promise<ClusterNode[]> {
  return eventually(async () => {
    await redisPodsReady(pods);
    const nodes = await settledNodes();
    const replicas = await Promise.all(nodes.filter(isInUse).map(followers));
    if (replicas.join() !== "2,2,2") throw new Error(`${replicas.join()} replicas follow the masters`);
    return nodes;
  }, repaired);
}

/** The number of replicas that have a master's keys and follow it. A node that only counts as its replica may not. */
async function followers(master: ClusterNode): Promise<number> {
  return (await redisCli(podOf(master), "info", "replication")).match(/^slave\d+:.*state=online/gm)?.length ?? 0;
}

const replicasOf = ({ id }: ClusterNode, nodes: readonly ClusterNode[]): ClusterNode[] =>
  nodes.filter(({ master }) => master === id);

/** A master, and its replicas. */
export async function masterAndReplicas(): Promise<{ master: ClusterNode; replicas: readonly ClusterNode[] }> {
  const nodes = await whole();
  const master = nodes.find(isInUse);
  if (master === undefined) throw new Error("there is no master");
  return { master, replicas: replicasOf(master, nodes) };
}

/** Sends a signal to the servers of these nodes. */
export async function signal(nodes: readonly ClusterNode[], name: "SIGSTOP" | "SIGCONT"): Promise<void> {
  for (const node of nodes) process.kill((await containerProcess(podOf(node), "redis")).pid, name);
}

/** What a writer saw while a master was lost. */
export interface RedisOutage {
  /** The longest time between two acknowledged writes, in seconds. */
  readonly gap: number;
  readonly acknowledged: number;
  /** For each acknowledged write that is lost, how long before the loss of the master it was acknowledged, in seconds. */
  readonly lost: readonly number[];
}

/**
 * Stops a master's server, which does not come back before a replica has taken over, while a client writes.
 * @param name the writer's; each outage needs another one
 */
export async function outageOfMaster(name: string): Promise<RedisOutage> {
  const { master } = await masterAndReplicas();
  const writer = await startRedisWriter(name);
  const { confirmed } = writer;
  await signal([master], "SIGSTOP");
  const before = confirmed.length;
  const stopped = Date.now();
  try {
    await eventually(() => confirmed.length >= before + 200, repaired);
  } finally {
    await signal([master], "SIGCONT");
  }
  await writer.stop();
  await whole();
  const numbers = confirmed.map((_, index) => index + 1);
  const lost = (await missing(name, numbers)).split(",").filter((number) => number !== "");
  return {
    gap: Math.max(...confirmed.map((time, index) => time - (confirmed[index - 1] ?? time))) / 1000,
    acknowledged: confirmed.length,
    lost: lost.map((number) => (stopped - (confirmed[Number(number) - 1] ?? 0)) / 1000),
  };
}
