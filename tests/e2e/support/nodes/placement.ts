/** Where the pods of stack `local-production` are on three workers. */
import { eventually } from "../../../support/eventually.ts";
import { isReady, list, type Pod } from "../kubernetes.ts";
import { launch } from "../launcher.ts";
import { isWhole, sql } from "../production/cluster.ts";
import { clusterNodes, isMaster, redisPod } from "../redis.ts";

/** The pods that should be running, without those of Jobs and of the tests. */
export async function workloadPods(): Promise<Pod[]> {
  return (await list<Pod>("pods")).filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ kind }) => kind !== "Job"),
  );
}

/** The workloads, and Redis' shards and masters, that have two pods on one node. */
export async function sharingNodes(): Promise<string[]> {
  const groups = new Map<string, (string | undefined)[]>();
  const add = (group: string, { spec }: Pod) => groups.set(group, [...(groups.get(group) ?? []), spec.nodeName]);
  const redis = await clusterNodes(redisPod(0));
  for (const pod of await workloadPods()) {
    const member = redis.find(({ host }) => host === pod.metadata.name);
    if (member === undefined) add(pod.metadata.ownerReferences?.[0]?.name ?? "", pod);
    else add(`Redis shard ${isMaster(member) ? member.id : member.master}`, pod);
    if (member !== undefined && isMaster(member)) add("Redis masters", pod);
  }
  return [...groups].flatMap(([group, nodes]) =>
    new Set(nodes).size < nodes.length ? `${group}: ${nodes.join()}` : [],
  );
}

const patience = { timeout: 300, interval: 3 };

/** Waits until every pod is ready, and PostgreSQL's servers replicate. */
export async function allReady(instances?: number): Promise<void> {
  await eventually(async () => {
    const unready = (await workloadPods()).filter((pod) => !isReady(pod)).map(({ metadata }) => metadata.name);
    if (unready.length > 0) throw new Error(`not ready: ${unready.join(", ")}`);
    await isWhole(instances);
  }, patience);
}

/** Waits until the layer can lose any node, and `status` agrees. */
export async function redundant(): Promise<void> {
  await allReady();
  await eventually(async () => {
    const sharing = await sharingNodes();
    if (sharing.length > 0) throw new Error(`pods share nodes:\n${sharing.join("\n")}`);
    const kept = await sql("select slot_name from pg_replication_slots where starts_with(slot_name, '_kept_')");
    if (kept !== "") throw new Error(`WAL is still kept for an absent replica: ${kept}`);
    await launch(["status"]);
  }, patience);
}
