/** HTTP 403 does not mean that something is absent. */
import { expect, jest, test } from "@jest/globals";
import { observeObjects } from "../../../../components/kubernetes/update/repairs.ts";
import {
  withRunningCloudNativePg,
  withRunningStrimzi,
} from "../../../../components/layer/operators/running-version.ts";
import { slotsOn } from "../../../../components/stores/postgresql/statefulset/role-switch.ts";
import { withApiServer } from "../../../../components/preflight/api-server.ts";
import { clusterWith } from "../../../support/mock-cluster.ts";
import { cloudNativePg } from "../operator-objects.ts";
import { claim, findings, named, ours, settingsWith, statefulSet, storageClass } from "../../../support/preflight.ts";

const postgresql = { implementation: "cloudnative-pg", backup: { enabled: false } };
const policy = (name: string, to: readonly object[], ports: readonly number[]) =>
  named("networking.k8s.io/v1", "NetworkPolicy", `nx-persistent/${name}`, {
    spec: { egress: [{ to, ports: ports.map((port) => ({ port })) }] },
  });
const told = async (given: Parameters<typeof findings>[0]) => (await findings(given)).join("\n");

test("the policies stay open for an API server whose address may not be read", async () => {
  const settings = settingsWith({ postgresql });
  const { cidrs, ports } = settings.cluster.apiServer;
  const open = { cidrs: [...cidrs, "203.0.113.7/32"], ports: [...ports, 8443] };
  const peers = open.cidrs.map((cidr) => ({ ipBlock: { cidr } }));
  const cluster = clusterWith([policy("allow-postgresql-to-api-server", peers, open.ports)], /endpointslices/);
  expect((await withApiServer(cluster, settings)).cluster.apiServer).toEqual(open);
});

test("Kafka keeps the version of a Strimzi whose Deployment may not be read", async () => {
  const status = { operatorLastSuccessfulVersion: "1.9.9" };
  const cluster = clusterWith([named("kafka.strimzi.io/v1", "Kafka", "nx-broker/nx", { status })], /deployments/);
  const settings = settingsWith({ kafka: { implementation: "strimzi" }, operators: { strimzi: { mode: "existing" } } });
  expect((await withRunningStrimzi(cluster, settings)).operators.strimzi.version).toBe("1.9.9");
});

test("the setting gives an existing CloudNativePG's version only if its Deployment may not be read", async () => {
  const operators = { cloudNativePg: { mode: "existing", version: "1.31.4" }, barmanCloud: { mode: "existing" } };
  const version = async (forbidden?: RegExp) => {
    const cluster = clusterWith([cloudNativePg("1.31.0")], forbidden);
    return (await withRunningCloudNativePg(cluster, settingsWith({ postgresql, operators }))).operators.cloudNativePg
      .version;
  };
  expect([await version(), await version(/deployments/)]).toEqual(["1.31.0", "1.31.4"]);
});

test.each([
  ["kube-controller-manager", ["nx-pgbouncer"]],
  ["kubectl", []],
])("if autoscalers may not be listed, scaling by %s leaves %j to them", async (manager, names) => {
  const metadata = {
    namespace: "nx-persistent",
    name: "nx-pgbouncer",
    managedFields: [{ manager, subresource: "scale" }],
  };
  const observed = await observeObjects(
    clusterWith([{ apiVersion: "apps/v1", kind: "Deployment", metadata }], /autoscal/),
  );
  expect(observed["HorizontalPodAutoscaler"]?.map(({ spec }) => spec?.scaleTargetRef?.name)).toEqual(names);
});

test("an operator that may not be searched for is neither installed again nor called missing", async () => {
  const inMode = (mode: string) =>
    told({
      settings: { postgresql, operators: { cloudNativePg: { mode }, barmanCloud: { mode } } },
      forbidden: /deployments\?/,
    });
  expect(await inMode("install")).toMatch(/^error: CloudNativePG would be installed/m);
  expect(await inMode("existing")).not.toContain("there is no Deployment");
});

test("a name server that may not be looked up is not refused", async () => {
  const has = [
    policy("allow-dns", [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "dns" } } }], [53]),
    named("discovery.k8s.io/v1", "EndpointSlice", "dns/dns", { ports: [{ protocol: "UDP", port: 53 }] }),
  ];
  expect(await told({ has })).toContain("no name server");
  expect(await told({ has, forbidden: /kube-system\/endpointslices/ })).not.toContain("no name server");
});

test("a missing StorageClass is a warning if static volumes may not be listed", async () => {
  const given = { has: [storageClass("other")], plans: [statefulSet(ours), claim("5Gi", ours)] };
  expect(await told({ ...given, forbidden: /persistentvolumes$/ })).toMatch(/^warning: cluster\.storageClass/m);
});

test("before a switch of PostgreSQL's roles, a server that may not be asked does not count as down", async () => {
  const api = clusterWith([]);
  jest.spyOn(api, "execute").mockRejectedValueOnce({ status: 403 }).mockRejectedValueOnce({ status: 500 });
  await expect(slotsOn(api, "nx-postgresql-primary")).rejects.toThrow("pods/exec");
  expect(await slotsOn(api, "nx-postgresql-primary")).toBeUndefined();
});
