import { describe, expect, test } from "@jest/globals";
import { withDiscovery } from "../../../../components/layer/monitoring/discovery.ts";
import { flows } from "../../../../components/layer/network/flows.ts";
import { checkMonitoring } from "../../../../components/preflight/monitoring.ts";
import { InvalidSettings, readSettings } from "../../../../components/settings/index.ts";
import { planOf } from "../../../support/golden/plan.ts";
import { clusterAnswering } from "../../../support/mock-cluster.ts";

const settingsWith = (monitoring: object) =>
  readSettings("layer", { "layer:cluster": '{"context":"any"}', "layer:monitoring": JSON.stringify(monitoring) });

const resources = [{ name: "podmonitors" }, { name: "prometheusrules" }];

/** A cluster that has the objects whose paths match. */
const clusterWith = (existing: RegExp, otherwise = 404) =>
  clusterAnswering((path) =>
    Promise.resolve(
      existing.test(path) ? { status: 200, body: JSON.stringify({ resources }) } : { status: otherwise, body: "" },
    ),
  );

test.each([
  {
    cluster: "with the Prometheus operator",
    reader: clusterWith(/monitoring\.coreos\.com\/v1$/),
    discovery: "pod-monitors",
  },
  { cluster: "without it", reader: clusterWith(/namespaces/), discovery: "annotations" },
  { cluster: "that forbids reading CRDs", reader: clusterWith(/com\/v1$/, 403), discovery: "pod-monitors" },
])("metrics are found by $discovery in a cluster $cluster", async ({ reader, discovery }) => {
  const { monitoring } = await withDiscovery(reader, settingsWith({ namespace: "monitoring" }));
  expect(monitoring.discovery).toBe(discovery);
});

test("a cluster that forbids API discovery too needs the setting", async () => {
  const discovered = withDiscovery(clusterWith(/nothing/, 403), settingsWith({ namespace: "monitoring" }));
  await expect(discovered).rejects.toThrow("monitoring.discovery pod-monitors");
});

test("a Prometheus that does not exist is told, and kinds that a setting needs", async () => {
  const settings = settingsWith({ namespace: "monitoring", discovery: "pod-monitors" });
  const findings = await checkMonitoring(clusterWith(/nothing/), settings);
  expect(findings.map(({ level }) => level)).toEqual(["warning", "error"]);
  expect(findings[0]?.text).toContain("there is no namespace monitoring");
  expect(findings[1]?.text).toContain(
    "podmonitors.monitoring.coreos.com, prometheusrules.monitoring.coreos.com are missing",
  );
  expect(await checkMonitoring(clusterWith(/./), settings)).toEqual([]);
});

test("without a Prometheus, no connection is opened for one", () => {
  const opened = (monitoring: object) =>
    flows(settingsWith(monitoring)).filter(({ reason }) => /Prometheus|exporter/.test(reason)).length;
  expect(opened({})).toBe(0);
  expect(opened({ namespace: "monitoring" })).toBeGreaterThan(8);
});

test("an alert that does not exist is refused, with the one that was meant", () => {
  expect(() => settingsWith({ alerts: { off: ["KafkaConsumerLag"] } })).toThrow(InvalidSettings);
  expect(() => settingsWith({ alerts: { off: ["KafkaConsumerLag"] } })).toThrow(
    /is not an alert \(did you mean BanaKafkaConsumerLag\?\).*monitoring\.alerts\.off\[0\]' BanaKafkaConsumerLag/,
  );
});

describe("with annotations, after a recovery", () => {
  const plan = () =>
    planOf("production", {
      monitoring: { discovery: "annotations" },
      postgresql: {
        recovery: { "nx-postgresql-b": { from: "nx-postgresql", latest: true } },
        active: "nx-postgresql-b",
      },
    });

  test("the alerts come after the stores: what is being installed is not down", async () => {
    const { waits } = await plan();
    expect(waits.get("kubernetes:core/v1:ConfigMap nx-alerts")).toEqual(
      expect.arrayContaining(["nx-postgresql-b", "nx-kafka", "nx-redis", "nx-typesense", "nx-debezium"]),
    );
  });

  test("Prometheus reads only the PostgreSQL cluster that applications use", async () => {
    const { resources } = await plan();
    const service = resources.find(({ name }) => name === "nx-postgresql-metrics");
    expect(service?.inputs["spec"]).toMatchObject({ selector: { "cnpg.io/cluster": "nx-postgresql-b" } });
  });
});
