/** The node of PostgreSQL's primary dies. `npm run bench -- nodes` measures the pauses, for each node. */
import { eventually } from "../../support/eventually.ts";
import { get } from "../support/kubernetes.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { bringBack, kill, nodeOf, noticedAsLost } from "../support/nodes/nodes.ts";
import { redundant } from "../support/nodes/placement.ts";
import { followers, stores, Writers } from "../support/nodes/writers.ts";
import { primaryPod } from "../support/production/cluster.ts";
import { redisCli, redisPods } from "../support/redis.ts";
import { configure, copyOfConfiguration, pulumi, tryPulumi } from "../support/stack.ts";

const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
const namespace = "nx-broker";
const writers = new Writers();
let node: string;
let diedAt: number;

/** `pulumi up` with one setting changed, for this update only. */
async function upWith(path: string, value: string) {
  const file = copyOfConfiguration("dead-node");
  await configure(path, value, file);
  const { code, stdout, stderr } = await tryPulumi(up, file);
  return { failure: code === 0 ? undefined : stdout + stderr };
}

beforeAll(async () => {
  await writers.deploy();
  await redundant();
  node = await nodeOf(await primaryPod());
  await kill(node);
  diedAt = Date.now();
});
afterAll(async () => {
  await bringBack(node);
  await writers.remove();
});

test("every store takes writes again", () => writers.flow(stores));

test("change events and search follow again", () => writers.flow(followers));

describe("once Kubernetes has noticed it", () => {
  beforeAll(() => noticedAsLost(node));

  test("status names the node before any pod or store", async () => {
    const { code, stdout } = await tryLaunch(["status"]);
    expect(/^(node|pods?|store) .*/m.exec(stdout)?.[0]).toMatch(new RegExp(`^node +lost +${node}`));
    expect(code).toBe(1);
  });

  test("pulumi up creates a topic", async () => {
    expect(await upWith('kafka.topics["nx.added"].partitions', "1")).toEqual({});
    expect(await launch(["connect", "kafka", "--", "kafka-topics.sh", "--list"])).toContain("nx.added");
  });

  test("pulumi up refuses to restart the rest of Kafka's quorum, and names the node", async () => {
    const generation = async () => (await get("statefulset", { namespace, name: "nx-kafka" })).metadata.generation;
    const before = await generation();
    expect((await upWith("kafka.heap", "400Mi")).failure).toMatch(
      new RegExp(`This change restarts .* is on node ${node}`),
    );
    expect(await generation()).toBe(before);
  });

  test("pulumi up applies redis.minReplicasToWrite", async () => {
    expect(await upWith("redis.minReplicasToWrite", "0")).toEqual({});
    const living = (await redisPods()).filter(({ spec }) => spec.nodeName !== node);
    expect(living).toHaveLength(6);
    for (const { metadata } of living) {
      const setting = () => redisCli({ namespace, name: metadata.name }, "config", "get", "min-replicas-to-write");
      await eventually(async () => expect(await setting()).toMatch(/\n0$/), { timeout: 120 });
    }
  });
});

test("when the node is back, the layer becomes redundant again", async () => {
  await bringBack(node);
  await redundant();
  await pulumi(...up);
});

test("no acknowledged write or change event is lost", async () => {
  expect(await writers.losses(diedAt)).toEqual([]);
});
