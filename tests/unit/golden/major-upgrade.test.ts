/** One stack with a copy at each step of an upgrade. */
import { beforeAll, expect, test } from "@jest/globals";
import type * as preparation from "../../../components/prepare.ts";
import type { ClusterSpec } from "../../../components/stores/postgresql/cloudnative-pg/api.ts";
import { someClients } from "../../../tools/pages/given-settings.ts";
import { planOf, type Plan } from "../../support/golden/plan.ts";

const [v17, v18] = [
  expect.stringContaining("postgresql:17.") as unknown,
  "ghcr.io/cloudnative-pg/postgresql:18.7-standard-trixie",
];
const [fresh, restored, upgraded] = ["nx-postgresql-fresh", "nx-postgresql-restored", "nx-postgresql-upgraded"];
const skip = "cnpg.io/skipWalArchiving";
const live = (name: string, majorVersion: number, annotations = {}) => ({
  metadata: { name, annotations },
  spec: { imageName: `postgresql:${majorVersion}`, instances: 3 },
  status: {
    phase: "Cluster in healthy state",
    readyInstances: 3,
    currentPrimary: `${name}-1`,
    pgDataImageInfo: { majorVersion },
  },
});
const clusters = [live("nx-postgresql", 17), live(restored, 17, { [skip]: "enabled" }), live(upgraded, 18)];

let plan: Plan;

beforeAll(async () => {
  const file = "../../../components/prepare.ts";
  const template = { metadata: { annotations: { "checksum/primary-server": "nx-postgresql" } } };
  jest.doMock(file, () => {
    const actual = jest.requireActual<typeof preparation>(file);
    const prepareDataLayer: typeof actual.prepareDataLayer = async (settings) => {
      // This also shows that an upgraded stack is accepted without a cluster, as in `render`.
      const prepared = await actual.prepareDataLayer(settings);
      return {
        ...prepared,
        postgresqlClusters: new Map(clusters.map((each) => [each.metadata.name, each])),
        observed: { Cluster: clusters, Job: [{ metadata: { name: "nx-postgresql-reconcile" }, spec: { template } }] },
      };
    };
    return { ...actual, prepareDataLayer };
  });
  const copy = { from: "nx-postgresql", targetTime: "2026-01-01T00:00:00Z", upgradeTo: v18 };
  const recovery = { [fresh]: copy, [restored]: copy, [upgraded]: copy };
  plan = await planOf("production", {
    clients: someClients,
    postgresql: { recovery, active: upgraded, maxConnections: 200 },
  });
});

const inputsOf = (kind: string, name: string) =>
  plan.resources.find((each) => each.type.endsWith(`:${kind}`) && each.name === name)?.inputs;

test.each([
  ["nx-postgresql", v17, true, "switchover"],
  [fresh, v17, false, "switchover"],
  [restored, v18, true, "restart"],
  [upgraded, v18, true, "switchover"],
])(
  "%s gets its image, and archives into its own directory only with its final version",
  (name, image, archives, method) => {
    const { metadata, spec } = inputsOf("Cluster", name) as { metadata: { annotations: object }; spec: ClusterSpec };
    expect(spec).toMatchObject({
      imageName: image,
      primaryUpdateMethod: method,
      plugins: [{ parameters: { serverName: name } }],
    });
    expect([!(skip in metadata.annotations), inputsOf("ScheduledBackup", `${name}-backup`) !== undefined]).toEqual([
      archives,
      archives,
    ]);
  },
);

test("the first backup of a copy waits for its upgrade", () => {
  expect(plan.waits.get(`kubernetes:postgresql.cnpg.io/v1:ScheduledBackup ${restored}-backup`)).toContain(
    `${restored}-awaited`,
  );
});

test("the drill uses the version of the active cluster", () => {
  expect(JSON.stringify(inputsOf("CronJob", "nx-postgresql-drill"))).toContain(v18);
});

test("the clients' logins wait for the switch, so that the original cluster stays locked", () => {
  expect(plan.waits.get("kubernetes:batch/v1:Job nx-postgresql-logins")).toContain("nx-postgresql-init");
});
