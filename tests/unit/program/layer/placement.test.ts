import { describe, expect, test } from "@jest/globals";
import { nodePools } from "../../../../components/stores/kafka/strimzi/node-pools.ts";
import { restrictedPod } from "../../../../components/kubernetes/objects/pod.ts";
import { choosePlacement } from "../../../../components/layer/placement/choose.ts";
import { applyPlacement } from "../../../../components/layer/placement/rules.ts";
import { nodePod } from "../../../../components/stores/redis/pods.ts";
import { commonLabels } from "../../../../components/contract/names.ts";
import { redisTransport } from "../../../../components/stores/redis/transport.ts";
import { clusterWith, type TestObject } from "../../../support/mock-cluster.ts";
import { matching, named, node, ours, settingsWith, storageClass } from "../../../support/preflight.ts";

const key = "topology.kubernetes.io/zone";
const production = {
  redis: { replicasPerMaster: 2 },
  typesense: { replicas: 3 },
  kafka: { implementation: "strimzi" },
};
const wholeNodes = { Kafka: 2, Typesense: 1, Redis: 3 };

/** A node in each of these zones, a letter each. */
const nodes = (zones: string, last: object = {}): TestObject[] =>
  [...zones].map((zone, n) => ({
    ...node(`w${n}`, { "node.kubernetes.io/pool": "stateful", [key]: zone }),
    status: { allocatable: { cpu: "8", memory: "32Gi" } },
    ...(n === zones.length - 1 && last),
  }));

/** A volume in each of these zones. */
const volumes = (claims: string, zones: string, phase = "Bound"): TestObject[] =>
  [...zones].map((zone, n) =>
    named("v1", "PersistentVolume", `${claims}-${n}`, {
      spec: {
        claimRef: { namespace: "nx-broker", name: `${claims}-${n}` },
        nodeAffinity: {
          required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [zone] }] }] },
        },
      },
      status: { phase },
    }),
  );

/** `budgets` has the stores that are limited per node. */
async function choose(has: readonly TestObject[], given: object = {}, forbidden?: RegExp) {
  const placement = await choosePlacement(clusterWith(has, forbidden), settingsWith({ ...production, ...given }));
  const budgets = Object.fromEntries(placement.stores.map(({ title, maxUnavailable }) => [title, maxUnavailable]));
  return { ...placement, budgets };
}

const elastic = { nodePools: { stateful: { elastic: true } } };
const declared = (count: number) => ({ nodePools: { stateful: { nodes: { count, cpu: "8", memory: "32Gi" } } } });
const cordoned = { spec: { unschedulable: true } };
const lost = { status: { conditions: [{ type: "Ready", status: "Unknown" }] } };

describe("a layer without the rules", () => {
  test.each([
    ["one node", nodes("a")],
    ["two nodes", nodes("ab")],
    ["two nodes and a tainted one", nodes("abc", { spec: { taints: [{ key: "gpu", effect: "NoSchedule" }] } })],
  ])("gets none on %s", async (_, has) => {
    expect(await choose(has)).toMatchObject({ stores: [], pools: [], warnings: [] });
  });

  test.each(["abc", "aaa", "aabc"])("lets a drain evict a whole node in the zones %s", async (zones) => {
    expect(await choose(nodes(zones))).toMatchObject({ budgets: wholeNodes, warnings: [] });
  });

  test.each(["aaaa", "aabbcc"])(
    "lets a drain evict one pod at a time with spare nodes in the zones %s",
    async (zones) => {
      expect((await choose(nodes(zones))).budgets).toEqual({ Kafka: 1, Typesense: 1, Redis: 1 });
    },
  );

  test("gets none for stores without replicas", async () => {
    expect((await choose(nodes("abc"), { redis: {}, typesense: {}, kafka: {} })).budgets).toEqual({ Kafka: 1 });
  });

  test("gets them if its volumes allow it, whatever former volumes there are", async () => {
    const former = [...volumes("data-nx-redis", "aaaa", "Released"), ...volumes("data-0-nx-kafka", "abca")];
    expect((await choose([...nodes("abc"), ...former, ...volumes("data-nx-redis", "abcabcabc")])).budgets).toEqual(
      wholeNodes,
    );
  });

  test.each([
    ["Redis", "data-nx-redis", "aaaabbbcc", /nx-redis-2, nx-redis-3 can be used only on w0. .* replace 1 of/],
    ["Kafka", "data-0-nx-controller", "abb", /nx-controller-1, nx-controller-2 can be used only on w1/],
  ])(
    "gets none for %s if too many volumes are in one zone, until that has another node",
    async (store, claims, zones, text) => {
      const { budgets, warnings } = await choose([...nodes("abc"), ...volumes(claims, zones)]);
      expect(budgets).toEqual({ ...wholeNodes, [store]: undefined });
      expect(warnings).toEqual(matching(text));
      expect((await choose([...nodes("abcab"), ...volumes(claims, zones)])).budgets).toEqual(wholeNodes);
    },
  );

  const hog = named("v1", "Pod", "other/hog", {
    spec: { nodeName: "w2", containers: [{ resources: { requests: { cpu: "8" } } }] },
  });
  test.each([
    ["a node is cordoned", nodes("abc", cordoned), /no pod can move to w2/],
    ["a node is lost", nodes("abc", lost), /no pod can move to w2/],
    ["a node is full", [...nodes("abc"), hog], /too little CPU or memory is free on w2\./],
    [
      "the zones of its volumes are unknown",
      [...nodes("abc"), storageClass(ours, { volumeBindingMode: "Immediate" })],
      /when the volumes exist/,
    ],
  ])("is told to wait while %s", async (_, has, text) => {
    expect(await choose(has)).toMatchObject({ stores: [], warnings: matching(text, text, text) });
  });

  test("gets none for a store that has a pod on a lost node, whose restart would be refused", async () => {
    const pod = named("v1", "Pod", "nx-broker/nx-redis-0", { spec: { nodeName: "w3", containers: [] } });
    for (const given of [{}, elastic]) {
      const { budgets, warnings } = await choose([...nodes("aaaa", lost), pod], given);
      expect(Object.keys(budgets)).toEqual(["Kafka", "Typesense"]);
      expect(warnings).toEqual(matching(/^Redis.* is on node w3/));
    }
  });

  test.each(["", "a", "abc", "aabbc"])(
    "gets them, and budgets of one, in an elastic pool with zones %j",
    async (zones) => {
      expect(await choose(nodes(zones), elastic)).toMatchObject({
        budgets: { Kafka: 1, Typesense: 1, Redis: 1 },
        pools: [{ elastic: true }],
        warnings: [],
      });
    },
  );

  test("is told of the setting if the pool has fewer nodes than declared", async () => {
    const text = /the pool has 1.*stateful\.elastic true/;
    expect((await choose(nodes("a"), declared(6))).warnings).toEqual(matching(text, text, text));
  });

  test("gets none from a user who cannot see the volumes", async () => {
    expect((await choose(nodes("abc"), {}, /persistentvolumes/)).stores).toEqual([]);
  });
});

describe("a layer with the rules", () => {
  async function running(): Promise<TestObject[]> {
    const {
      redis,
      kafka,
      nodePools: { stateful: pool },
    } = settingsWith(production);
    const spec = {
      replicas: 9,
      template: restrictedPod(
        nodePod({ settings: redis, image: "any", pool, checksums: {}, transport: redisTransport(undefined) }),
      ),
    };
    const placement = await choose(nodes("abc"));
    return [
      named("apps/v1", "StatefulSet", "nx-broker/nx-redis", { spec }),
      { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "any", labels: commonLabels }, spec },
      ...nodePools({ settings: kafka, strimzi: kafka.strimzi, storageClass: ours, pool }).map(({ name, spec }) =>
        named("kafka.strimzi.io/v1", "KafkaNodePool", `nx-broker/${name}`, { spec }),
      ),
    ].map((object: TestObject) => applyPlacement(placement, object.kind, object) as TestObject);
  }
  const update = async (has: readonly TestObject[], given: object = {}, forbidden?: RegExp) =>
    choose([...has, ...(await running())], { typesense: {}, ...given }, forbidden);

  test.each([
    ["is cordoned", nodes("abc", cordoned), /^$/],
    ["is lost", nodes("abc", lost), /^$/],
    ["is deleted", nodes("ab"), /^$/],
    ["cannot be listed", nodes("abc"), /\/nodes/],
  ])("keeps them while a node %s", async (_, has, forbidden) => {
    expect(await update(has, {}, forbidden)).toMatchObject({ budgets: { Kafka: 2, Redis: 3 }, pools: [{}] });
  });

  test("drops them for a pool that is declared smaller, or another pool", async () => {
    expect((await update(nodes("ab"))).warnings[0]).toMatch(/needs 3 nodes .* has 2.*nodePools.stateful.nodes/);
    for (const stateful of [{ nodes: { count: 2, cpu: "8", memory: "32Gi" } }, { nodeSelector: { [key]: "a" } }])
      expect((await update(nodes("ab"), { nodePools: { stateful } })).stores).toEqual([]);
  });

  const budgetsInForce = ({ Kafka, Redis }: { Kafka: number; Redis: number }) => [
    named("policy/v1", "PodDisruptionBudget", "nx-broker/nx-redis", { spec: { maxUnavailable: Redis } }),
    named("kafka.strimzi.io/v1", "Kafka", "nx-broker/nx", {
      spec: { kafka: { template: { podDisruptionBudget: { maxUnavailable: Kafka } } } },
    }),
  ];

  test.each([
    ["a dead node is replaced", lost, { Kafka: 2, Redis: 3 }],
    ["a drained node is replaced", cordoned, { Kafka: 2, Redis: 3 }],
    ["its spare node is drained", cordoned, { Kafka: 1, Redis: 1 }],
  ])("keeps its budgets while %s", async (_, last, budgets) => {
    expect((await update([...nodes("aaaa", last), ...budgetsInForce(budgets)])).budgets).toEqual(budgets);
  });

  test("frees a drain that is stuck on budgets of one", async () => {
    const has = [...nodes("abc", cordoned), ...budgetsInForce({ Kafka: 1, Redis: 1 })];
    expect((await update(has)).budgets).toEqual({ Kafka: 2, Redis: 3 });
  });

  test("is warned when a node was replaced in another zone than its volumes", async () => {
    const bound = volumes("data-0-nx-kafka", "aab");
    expect((await update([...nodes("aab"), ...bound])).warnings).toEqual([]);
    expect(await update([...nodes("abb"), ...bound])).toMatchObject({
      budgets: { Kafka: 2 },
      warnings: matching(/^Kafka.*Pending.*nx-kafka-0, nx-kafka-1 can be used only on w0/),
    });
  });

  test("gets more Redis pods on the same nodes", async () => {
    const redis = { ...production.redis, masters: 5 };
    expect(await update(nodes("abc"), { redis })).toMatchObject({ budgets: { Redis: 5 }, warnings: [] });
  });

  test("does not lose them to a broker without a node, unless the pool is declared that small", async () => {
    const kafka = { ...production.kafka, brokers: 4 };
    await expect(update(nodes("abc"), { kafka, ...declared(6) })).rejects.toThrow(/Kafka needs 4 nodes .* has 3/);
    expect((await update(nodes("abc"), { kafka, ...elastic })).budgets).toEqual({ Kafka: 1, Redis: 1 });
    expect((await update(nodes("abca", cordoned), { kafka })).budgets).toHaveProperty("Kafka");
    const { budgets, warnings } = await update(nodes("abc"), { kafka, ...declared(3) });
    expect(budgets).toEqual({ Redis: 3 });
    expect(warnings).toEqual(matching(/^Kafka loses its limit/));
  });
});

test("the Kafka object, which an update waits for, changes when its pools get their limits", async () => {
  const bootstrapService = { metadata: { annotations: { "checksum/pools": "any" } } };
  const template = { podDisruptionBudget: { maxUnavailable: 1 }, bootstrapService };
  const kafka = { metadata: { name: "nx" }, spec: { kafka: { template } } };
  const limited = applyPlacement(await choose(nodes("aaaa")), "Kafka", kafka);
  expect(limited).toMatchObject(kafka);
  expect(limited).not.toEqual(kafka);
});
