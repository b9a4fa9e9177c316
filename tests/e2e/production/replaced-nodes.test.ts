/** A cloud's node pool in two zones: it begins with one node, and its provider adds and replaces nodes while clients write. */
import path from "node:path";
import { eventually } from "../../support/eventually.ts";
import { isReady, kubectl } from "../support/kubernetes.ts";
import { tryLaunch } from "../support/launcher.ts";
import { evictAll, join, kill, leave, nodeOf, noticedAsLost, workers } from "../support/nodes/nodes.ts";
import { redundant, workloadPods } from "../support/nodes/placement.ts";
import { Writers } from "../support/nodes/writers.ts";
import { primaryPod } from "../support/production/cluster.ts";
import { configure, planned, pulumi } from "../support/stack.ts";

const writers = new Writers();
const zoneOf = (node: string) => (["worker-3", "worker-5"].includes(node) ? "zone-b" : "zone-a");
/** Machines outside the cluster. */
const spares = new Set(["worker-2", "worker-3", "worker-4", "worker-5"]);

async function addNode(zone: ReturnType<typeof zoneOf>): Promise<void> {
  const node = [...spares].find((each) => zoneOf(each) === zone);
  if (node === undefined) throw new Error(`${zone} has no spare machine`);
  spares.delete(node);
  await join(node, zone);
}

/** The fewest Ready pods of each StatefulSet until the work is done. */
async function fewestReady(work: Promise<unknown>) {
  const fewest = new Map(["nx-kafka", "nx-redis", "nx-typesense"].map((name) => [name, Infinity]));
  let isDone = false;
  const count = async () => {
    const owners = (await workloadPods()).filter(isReady).map(({ metadata }) => metadata.ownerReferences?.[0]?.name);
    for (const [name, pods] of fewest) fewest.set(name, Math.min(pods, owners.filter((each) => each === name).length));
    return isDone;
  };
  await Promise.all([work.finally(() => (isDone = true)), eventually(count, { timeout: Infinity, interval: 3 })]);
  return Object.fromEntries(fewest);
}

/** All old nodes are cordoned first, and the primary's is drained first: the worst order. */
async function upgrade(): Promise<void> {
  const first = await nodeOf(await primaryPod());
  await Promise.all([addNode("zone-a"), addNode("zone-b")]);
  await kubectl(["cordon", ...workers]);
  let hasAllNewNodes = false;
  for (const node of new Set([first, ...workers])) {
    await Promise.all([evictAll(node), node === first && moveReplica()]);
    await leave(node);
    spares.add(node);
    if (hasAllNewNodes || zoneOf(node) !== "zone-a") continue;
    // There is no sixth machine: this one returns as the zone's second new node.
    await addNode("zone-a");
    hasAllNewNodes = true;
  }
}

async function moveReplica(): Promise<void> {
  const { stdout } = await tryLaunch(["status"]);
  const command = /Move a replica:\n.* (drain .*)/.exec(stdout)?.[1];
  if (command === undefined) throw new Error(`status does not free the primary's drain:\n${stdout}`);
  await kubectl(command.split(" "));
}

beforeAll(async () => {
  await Promise.all([...spares].map(leave));
  await kubectl(["apply", "--filename", path.join(import.meta.dirname, "../support/nodes/two-zones.yaml")]);
  await configure("nodePools.stateful.elastic", "true");
});
afterAll(() => writers.remove());

test("a new layer makes the pool grow, by pods that fit on no node", async () => {
  const autoscale = async () => {
    const events = ["get", "events", "--all-namespaces", "--field-selector=reason=FailedScheduling"];
    await eventually(async () => (await kubectl(events)).includes("pod/nx-kafka-"), { timeout: 300, interval: 3 });
    await Promise.all([addNode("zone-a"), addNode("zone-b")]);
  };
  await Promise.all([writers.deploy(), autoscale()]);
  await redundant();
});

test("an unattended upgrade ends, and takes one pod of a store at a time", async () => {
  expect(await fewestReady(upgrade())).toEqual({ "nx-kafka": 2, "nx-redis": 8, "nx-typesense": 2 });
  await redundant();
  expect(await writers.losses()).toEqual([]);
  expect(await planned()).toEqual([]);
});

test("a dead node's replacement blocks no update, and the preview tells that it is in the wrong zone", async () => {
  await kill("worker-4");
  const diedAt = Date.now();
  await Promise.all([addNode("zone-b"), noticedAsLost("worker-4")]);
  await pulumi("up", "--yes", "--skip-preview");
  await kubectl(["delete", "node", "worker-4"]);
  expect(await pulumi("preview")).toMatch(/Kafka has pods that stay Pending: .*Add a node there/);
  await addNode("zone-a");
  await redundant();
  expect(await writers.losses(diedAt)).toEqual([]);
});
