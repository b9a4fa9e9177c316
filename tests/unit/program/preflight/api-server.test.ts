import { describe, expect, test } from "@jest/globals";
import { withApiServer } from "../../../../components/preflight/api-server.ts";
import { clusterWith } from "../../../support/mock-cluster.ts";
import type { TestObject } from "../../../support/mock-cluster.ts";
import { findings, matching, named, settingsWith } from "../../../support/preflight.ts";

describe("the API server's address", () => {
  const slice = named("discovery.k8s.io/v1", "EndpointSlice", "default/kubernetes", {
    endpoints: [{ addresses: ["203.0.113.7"] }],
    ports: [{ port: 8443 }],
  });
  const onOperator = { postgresql: { implementation: "cloudnative-pg", backup: { enabled: false } } };
  const restricted = { ...onOperator, cluster: { context: "any", apiServer: { cidrs: ["10.0.0.0/8"], ports: [443] } } };

  test("is added where the settings have the defaults, and only if operators need it", async () => {
    const cluster = clusterWith([slice]);
    const { cidrs, ports } = (await withApiServer(cluster, settingsWith(onOperator))).cluster.apiServer;
    expect([cidrs.at(-1), ports]).toEqual(["203.0.113.7/32", [443, 6443, 8443]]);
    expect(await withApiServer(cluster, settingsWith())).toEqual(settingsWith());
    expect(await withApiServer(cluster, settingsWith(restricted))).toEqual(settingsWith(restricted));
  });

  test("outside of the settings ends an update, unless the operators' pods reach it all the same", async () => {
    const database = named("postgresql.cnpg.io/v1", "Cluster", "nx-persistent/pg", {
      spec: { instances: 1, storage: { size: "1Gi" }, resources: {}, affinity: {} },
    });
    const address =
      /cluster\.apiServer\.cidrs: the API server is at 203\.0\.113\.7\/32.*cidrs\[1\]' 203\.0\.113\.7\/32`$/;
    const ofAddress = async (has: readonly TestObject[]) =>
      (await findings({ has, settings: restricted, plans: [database] })).filter((text) => address.test(text));
    expect(await ofAddress([slice])).toEqual(matching(/^error: /));
    expect(await ofAddress([slice, database])).toEqual(matching(/^warning: /));
  });

  test.each([
    ["203.0.113.0/24", 8443, ["refused: cluster.apiServer.cidrs", "refused: cluster.apiServer.ports"]],
    ["203.0.113.0/24", 443, ["refused: cluster.apiServer.cidrs"]],
    ["10.0.0.0/8", 443, []],
  ])("must stay open as far as policies for %s, port %d, let it through", async (cidr, port, refusals) => {
    const policy = named("networking.k8s.io/v1", "NetworkPolicy", "nx-persistent/allow-postgresql-to-api-server", {
      spec: { egress: [{ to: [{ ipBlock: { cidr } }], ports: [{ port }] }] },
    });
    const found = await findings({ has: [slice, policy], settings: restricted });
    expect(found.flatMap((text) => /^refused: [\w.]+/.exec(text) ?? [])).toEqual(refusals);
  });
});
