import { beforeAll, expect, jest, test } from "@jest/globals";
import { log } from "../../../components/contract/messages.ts";
import { choosePlacement } from "../../../components/layer/placement/choose.ts";
import { applyPlacement, type Placed } from "../../../components/layer/placement/rules.ts";
import type { Settings } from "../../../components/settings/index.ts";
import { clusterWith } from "../../support/mock-cluster.ts";
import { planOf, type Planned } from "../../support/golden/plan.ts";

const nodes = ["stateful", "default"].flatMap((pool) =>
  [1, 2, 3].map((n) => ({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name: `${pool}-${n}`, labels: { "node.kubernetes.io/pool": pool } },
    status: { allocatable: { cpu: "8", memory: "32Gi" } },
  })),
);
const warned = jest.spyOn(log, "warn").mockResolvedValue();
let resources: readonly Planned[];

beforeAll(async () => {
  // The plan's own cluster answers no look-up.
  jest.doMock("../../../components/layer/placement/choose.ts", () => ({
    choosePlacement: (_: unknown, settings: Settings) => choosePlacement(clusterWith(nodes), settings),
  }));
  jest.doMock("../../../components/stores/kafka/strimzi/lost-pods.ts", () => ({
    ...jest.requireActual<object>("../../../components/stores/kafka/strimzi/lost-pods.ts"),
    readLostKafkaPods: () => "a pod is lost",
  }));
  ({ resources } = await planOf("production"));
}, 120_000);

const ofKind = (kind: string) =>
  resources.filter(({ type }) => type.endsWith(`:${kind}`)).map(({ inputs }) => inputs as Placed);
const find = (kind: string, name: string) => ofKind(kind).find(({ metadata }) => metadata?.name === name) ?? {};
const required = ({ spec }: Placed) =>
  (spec?.template?.pod ?? spec?.template?.spec)?.topologySpreadConstraints?.filter(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule",
  );

test.each([
  ["StatefulSet", "nx-redis", 3],
  ["StatefulSet", "nx-typesense", 1],
  ["KafkaNodePool", "kafka", 1],
  ["KafkaNodePool", "controller", 1],
])("on three nodes, %s %s has at most %d pods on each", (kind, name, maxSkew) => {
  expect(required(find(kind, name))).toMatchObject([
    { topologyKey: "kubernetes.io/hostname", maxSkew, minDomains: 1000 },
  ]);
});

test("every replicated Deployment and Pooler must spread over the nodes that take pods", () => {
  const replicated = ["Deployment", "Pooler"]
    .flatMap(ofKind)
    .filter(({ spec }) => (spec?.replicas ?? spec?.instances ?? 1) > 1);
  expect(replicated.length).toBeGreaterThan(3);
  const without = replicated.filter(
    (each) =>
      required(each)
        ?.map((rule) => rule.nodeTaintsPolicy)
        .join() !== "Honor",
  );
  expect(without.map(({ metadata }) => metadata?.name)).toEqual([]);
});

test("in an elastic pool, they wait for a second node", () => {
  const topologySpreadConstraints = [
    { topologyKey: "kubernetes.io/hostname", maxSkew: 1, whenUnsatisfiable: "ScheduleAnyway" },
  ];
  const pools = [{ nodeSelector: {}, tolerations: [], elastic: true }];
  const placed = applyPlacement({ stores: [], pools }, "Deployment", {
    spec: { replicas: 2, template: { spec: { topologySpreadConstraints } } },
  });
  expect(required(placed)).toMatchObject([{ maxSkew: 1, minDomains: 2 }]);
});

test("budgets let a drain evict a node's pods, and unready pods that have no data", () => {
  expect(find("PodDisruptionBudget", "nx-redis").spec).toEqual({ maxUnavailable: 3, selector: expect.anything() });
  expect(find("Kafka", "nx")).toHaveProperty("spec.kafka.template.podDisruptionBudget.maxUnavailable", 2);
  expect(find("PodDisruptionBudget", "nx-debezium")).toHaveProperty("spec.unhealthyPodEvictionPolicy", "AlwaysAllow");
});

test("no topology key occurs twice, which a strategic merge patch could not apply", () => {
  const constraints = find("StatefulSet", "nx-redis").spec?.template?.spec?.topologySpreadConstraints;
  expect(constraints?.map(({ topologyKey }) => topologyKey)).toEqual([
    "topology.kubernetes.io/zone",
    "kubernetes.io/hostname",
  ]);
});

test("beside a lost broker, an update waits for Kafka's users but not for Kafka", () => {
  const skip = ["metadata", "annotations", "pulumi.com/skipAwait"];
  expect(find("Kafka", "nx")).toHaveProperty(skip, "true");
  expect(warned).toHaveBeenCalledWith(expect.stringMatching(/^Not waiting for Kafka.*a pod is lost/));
  expect(ofKind("KafkaUser")[0]).not.toHaveProperty(skip);
});
