import { beforeEach, expect, jest, test } from "@jest/globals";
import { log } from "../../../components/contract/messages.ts";
import { readSettings } from "../../../components/settings/index.ts";
import { planTls } from "../../../components/tls/plan.ts";
import { clusterWith, type TestObject } from "./cluster.ts";

jest.spyOn(log, "info").mockResolvedValue();
const warned = jest.spyOn(log, "warn").mockResolvedValue();
const warnings = () => warned.mock.calls.join("\n");
beforeEach(() => void warned.mockClear());

const configMap = (name: string, data = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: "nx-persistent" },
  data,
});
const record = (days: number) =>
  configMap("nx-tls", {
    mode: "required",
    keyVersion: "1",
    expires: new Date(Date.now() + days * 86_400_000).toISOString(),
  });
const servers = (...modes: string[]) =>
  modes.map((mode, ordinal) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: `nx-redis-${ordinal}`,
      namespace: "nx-broker",
      annotations: mode === "off" ? {} : { "bana.data/tls-mode": mode },
    },
    spec: { nodeName: "a", volumes: [{ persistentVolumeClaim: { claimName: "data" } }] },
  }));
const lostNode = { apiVersion: "v1", kind: "Node", metadata: { name: "a" } };

const settingsWith = (tls: object, more = {}) =>
  readSettings("bana-data-layer", {}, { cluster: { context: "a", clientPorts: "authenticated" }, tls, ...more });

function plan(mode: string, objects: readonly TestObject[], more = {}) {
  // As the role for previews.
  const api = clusterWith([configMap("nx-tls-ca"), ...objects], /secrets/);
  return planTls(api, api, settingsWith({ mode }, more));
}

test.each([
  [[], ["off", "offered", "required"]],
  [["off"], ["off", "offered"]],
  [
    ["off", "offered"],
    ["off", "offered"],
  ],
  [["offered"], ["off", "offered", "required"]],
  [
    ["offered", "required"],
    ["offered", "required"],
  ],
  [["required"], ["offered", "required"]],
])("servers at %j can go to %j", async (running, allowed) => {
  for (const mode of ["off", "offered", "required"]) {
    const planned = expect(plan(mode, servers(...running)));
    await (allowed.includes(mode) ? planned.resolves.toBeDefined() : planned.rejects.toThrow("tls.mode offered"));
  }
});

test("required demands authenticated ports", () => {
  expect(() => plan("required", [], { cluster: { context: "a" } })).toThrow("cluster.clientPorts authenticated");
});

test("no step begins while a server is away", async () => {
  await expect(plan("required", [...servers("offered"), lostNode])).rejects.toThrow("is on node a, which is NotReady");
  await expect(plan("offered", [...servers("offered", "required"), lostNode])).resolves.toBeDefined();
});

test("a step says whom it cuts off, and required what stays in clear text", async () => {
  await plan("offered", servers("off"));
  expect(warnings()).toBe("");
  await plan("offered", servers("off"), {
    postgresql: { implementation: "cloudnative-pg", backup: { enabled: false } },
  });
  expect(warnings()).toContain("trust only CloudNativePG's CA");
  await plan("required", servers("offered"), { typesense: { replicas: 3 } });
  expect(warnings()).toMatch(/Typesense's on HTTP.*\n.*Typesense's Raft/);
});

test.each([
  [366, [], undefined],
  [364, [], "due"],
  [1, [lostNode], undefined],
  [-1, [], "invalid"],
  [-1, [lostNode], "invalid"],
])("with %d days left and the lost nodes %j, the renewal is %s", async (days, lost, renewal) => {
  expect(await plan("required", [record(days), ...servers("required"), ...lost])).toEqual({ isStep: false, renewal });
  expect(warnings().includes("Their renewal waits")).toBe(days === 1);
});

test.each([
  [1, undefined],
  [2, "due"],
])("in a takeover with keyVersion %d, the renewal is %s", async (keyVersion, renewal) => {
  const authority = {
    ...configMap("nx-tls-authority", { "tls.key": btoa("a"), "tls.crt": btoa("b") }),
    kind: "Secret",
  };
  const api = clusterWith([authority, record(700), ...servers("required")]);
  const found = { read: api.read.bind(api), former: {} as never };
  expect(await planTls(api, found, settingsWith({ mode: "required", keyVersion }))).toMatchObject({
    renewal,
    adopted: { "nx-tls-authority": { key: "a", certificate: "b" } },
  });
});
