/** The rule of "On a running layer" in docs/clusters.md, for the checks before an update. lost-pods.test.ts has it for restarts. */
import { describe, expect, test } from "@jest/globals";
import { commonLabels } from "../../../../components/contract/names.ts";
import { flows } from "../../../../components/layer/network/flows.ts";
import { policiesFor } from "../../../../components/layer/network/policies.ts";
import type { TestObject } from "../../../support/mock-cluster.ts";
import { cloudNativePg, database, definitions, kafka, plugin, strimzi } from "../operator-objects.ts";
import { onExistingOperators } from "../operator-objects.ts";
import {
  findings,
  matching,
  named,
  ours,
  settingsWith,
  statefulSet,
  storageClass,
} from "../../../support/preflight.ts";

const labeled = (object: TestObject, labels: Readonly<Record<string, string>>): TestObject => ({
  ...object,
  metadata: { ...object.metadata, labels },
});

const client = (namespace: string) => ({
  namespace,
  podLabels: { app: "shop" },
  egressPolicy: true,
  kafka: { read: ["a"] },
});
const deployed = {
  ...onExistingOperators,
  pods: { priorityClassName: "data", imagePullSecrets: ["registry"] },
  monitoring: { namespace: "monitoring", discovery: "pod-monitors" },
  clients: { shop: client("shop") },
};

const template = {
  spec: {
    priorityClassName: "data",
    imagePullSecrets: [{ name: "registry" }],
    containers: [{ image: "redis:7-alpine", resources: { requests: { memory: "64Mi" } } }],
  },
};
const redis = { ...statefulSet(ours), spec: { ...(statefulSet(ours)["spec"] as object), template } };
const stores = [redis, database(), kafka()];

/** The cluster after an update with `deployed`. */
const running: readonly TestObject[] = [
  ...stores,
  ...policiesFor(flows(settingsWith(deployed))).map(({ namespace, name, spec }) =>
    labeled(named("networking.k8s.io/v1", "NetworkPolicy", `${namespace}/${name}`, { spec }), commonLabels),
  ),
  ...definitions,
  cloudNativePg("1.30.2"),
  plugin("v0.14.0"),
  strimzi("1.0.1"),
  storageClass(ours),
  named("scheduling.k8s.io/v1", "PriorityClass", "data"),
  named("networking.k8s.io/v1", "NetworkPolicy", "shop/deny", { spec: { policyTypes: ["Egress"] } }),
  ...["PodMonitor", "PrometheusRule"].map((kind) => named("monitoring.coreos.com/v1", kind, "monitoring/theirs")),
  ...["shop", "monitoring"].map((name) => named("v1", "Namespace", name)),
  ...["nx-broker", "nx-persistent"].map((namespace) =>
    named("v1", "Secret", `${namespace}/registry`, { data: { ".dockerconfigjson": "e30=" } }),
  ),
];

interface Case {
  /** Objects that others have added or replaced. */
  readonly now?: readonly TestObject[];
  /** The name of objects that others have deleted. */
  readonly gone?: string;
  readonly settings?: object;
  readonly plans?: readonly TestObject[];
}

async function update({ now = [], gone, settings, plans = stores }: Case) {
  const has = [...now, ...running].filter(({ metadata }) => metadata.name !== gone);
  const found = await findings({ has, plans, settings: { ...deployed, ...settings } });
  return { all: found.join("\n"), ending: found.filter((text) => !text.startsWith("warning")) };
}

const recovery = (given: Case): Case => ({
  ...given,
  settings: {
    ...given.settings,
    postgresql: { ...deployed.postgresql, recovery: { "nx-postgresql-b": { from: "nx-postgresql", latest: true } } },
  },
  plans: [...stores, database("nx-postgresql-b")],
});

const smallClaim = labeled(
  named("v1", "PersistentVolumeClaim", "nx-persistent/nx-postgresql-1", {
    spec: { storageClassName: ours, resources: { requests: { storage: "512Mi" } } },
  }),
  { "cnpg.io/cluster": "nx-postgresql" },
);
const limitRange = named("v1", "LimitRange", "nx-broker/small", {
  spec: { limits: [{ type: "Container", max: { memory: "1Mi" } }] },
});
const ownOperators = [cloudNativePg("1.30.2"), plugin("v0.14.0")].map((each) => labeled(each, commonLabels));
const archiving = { ...database(), spec: { plugins: [{}] } };
const givenNamespaces = { cluster: { context: "any", givenNamespaces: true } };

describe.each<[string, Case, RegExp]>([
  ["CloudNativePG is newer", { now: [cloudNativePg("1.32.0"), plugin("v0.16.0")] }, /1\.32\.0 .*untested/],
  ["CloudNativePG is older", { now: [cloudNativePg("1.29.1")] }, /has version 1\.29\.1/],
  ["CloudNativePG is 1.30.0", { now: [cloudNativePg("1.30.0")] }, /two primaries/],
  ["CloudNativePG's image has no version", { now: [cloudNativePg("main")] }, /no version in its tag/],
  ["the plugin is 0.15.0", { now: [plugin("v0.15.0")] }, /0\.15\.0 .*restore WAL/],
  ["the plugin is gone", { now: [archiving], gone: "barman-cloud" }, /no Deployment barman-cloud/],
  ["Strimzi is newer", { now: [strimzi("1.3.1")] }, /1\.3\.1 .*untested/],
  ["Strimzi has dropped this Kafka", { now: [strimzi("1.2.0")] }, /4\.1\.1 is not run by Strimzi 1\.2\.0/],
  ["Strimzi watches another namespace", { now: [strimzi("1.0.1", { STRIMZI_NAMESPACE: "a" })] }, /watches only a/],
  ["Strimzi is gone", { gone: "strimzi-cluster-operator" }, /no Deployment strimzi/],
  ["a CRD is gone", { gone: "kafkarebalances.kafka.strimzi.io" }, /kafkarebalances.* missing/],
  ["cert-manager is gone", { now: ownOperators, settings: { operators: {} } }, /cert-manager: the CRDs/],
  ["the Prometheus operator is gone", { gone: "theirs" }, /podmonitors.* missing/],
  ["Prometheus' namespace is gone", { gone: "monitoring" }, /no namespace monitoring/],
  ["a given namespace is gone", { settings: givenNamespaces }, /no namespace .*nx-backend/],
  ["a client's namespace is gone", { gone: "shop" }, /no namespace shop/],
  ["a client's own policy is gone", { gone: "deny" }, /clients\.shop\.egressPolicy/],
  ["the PriorityClass is gone", { gone: "data" }, /no PriorityClass data/],
  ["a registry's Secret is gone", { gone: "registry" }, /no Secret registry/],
  ["the StorageClass is gone", { gone: ours }, /no StorageClass/],
  ["a volume has not grown, and no longer can", { now: [smallClaim] }, /nx-postgresql-1 cannot grow/],
  ["a LimitRange is too small", { now: [limitRange] }, /LimitRange nx-broker\/small/],
])("when %s", (_, given, warning) => {
  test.each([
    ["unchanged settings pass", given],
    ["a recovery passes", recovery(given)],
    ["a failed recovery can be taken back", { ...given, now: [...(given.now ?? []), database("nx-postgresql-b")] }],
  ])("%s, with a warning", async (_, each) => {
    const { all, ending } = await update(each);
    expect(ending).toEqual([]);
    expect(all).toMatch(warning);
  });
});

const elsewhere = { operators: { ...deployed.operators, strimzi: { namespace: "monitoring" } } };

test.each<[string, Case, RegExp]>([
  ["a missing PriorityClass", { settings: { pods: { priorityClassName: "typo" } } }, /no PriorityClass typo/],
  ["a missing Secret", { settings: { pods: { imagePullSecrets: ["typo"] } }, plans: [redis] }, /no Secret typo/],
  ["a client in a missing namespace", { settings: { clients: { shop: client("typo") } } }, /no namespace typo/],
  ["a policy that cuts a client off", { settings: { clients: { shop: client("monitoring") } } }, /egressPolicy/],
  ["a namespace without the operator", { settings: elsewhere }, /no Deployment .* in namespace monitoring/],
  ["backups without the plugin", { gone: "barman-cloud" }, /no Deployment barman-cloud/],
  ["a size that no volume gets", { now: [smallClaim], plans: [redis, database(undefined, "2Gi")] }, /cannot grow/],
  ["Valkey", { settings: { images: { redis: "valkey/valkey:9.1-alpine" } } }, /^refused: images\.redis: .*cannot read/],
])("a change to %s is stopped", async (_, given, text) => {
  expect((await update(given)).ending).toEqual(matching(text));
});

describe("a known incompatibility stops only what it concerns", () => {
  test("CloudNativePG 1.31 with plugin 0.14: a recovery", async () => {
    const now = [cloudNativePg("1.31.0")];
    expect(await update({ now })).toEqual({ ending: [], all: expect.stringContaining("cannot recover") });
    expect((await update(recovery({ now }))).ending).toEqual(matching(/cannot recover/));
    expect((await update(recovery({ now: [...now, database("nx-postgresql-b")] }))).ending).toEqual([]);
  });

  test("a Strimzi that has dropped this Kafka: changes of Kafka, except to a version that it runs", async () => {
    const now = [strimzi("1.3.1", { STRIMZI_KAFKA_IMAGES: "4.2.2=kafka:a\n4.3.2=kafka:b\n" })];
    const changed = await update({ now, plans: [redis, kafka("4.1.1", { "num.io.threads": "9" })] });
    expect(changed.ending).toEqual(matching(/4\.1\.1 is not run by Strimzi 1\.3\.1, which runs 4\.2\.2, 4\.3\.2/));
    const settings = { kafka: { ...deployed.kafka, strimzi: { version: "4.2.2" } } };
    expect((await update({ now, settings, plans: [redis, kafka("4.2.2")] })).ending).toEqual([]);
  });
});

test.each([
  ["nx-persistent/nx-postgresql-replica", "postgres:18-alpine", {}],
  ["nx-broker/nx-redis", "redis:8", { redis: "valkey/valkey:9" }],
])("%s may return from %s unless that has rolled out", async (place, image, images) => {
  const returning = (currentRevision: string) => {
    const spec = { template: { spec: { containers: [{ image }] } } };
    const live = named("apps/v1", "StatefulSet", place, { spec, status: { currentRevision, updateRevision: "new" } });
    return findings({ has: [live], plans: [live], settings: { images } });
  };
  expect(await returning("old")).toEqual([]);
  expect(await returning("new")).toEqual(matching(/^refused: images\./));
});
