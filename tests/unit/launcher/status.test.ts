import { beforeEach, expect, jest, test } from "@jest/globals";
import { stripVTControlCharacters } from "node:util";
import { modeAnnotation } from "../../../components/contract/tls.ts";
import { clusterWith, type TestObject } from "../../support/mock-cluster.ts";

const namespace = "nx-broker";
const pod = { apiVersion: "v1", kind: "Pod", metadata: { namespace, name: "nx-redis-0", uid: "a" } };
const event = (name: string, fields: object): TestObject => ({
  ...{ apiVersion: "v1", kind: "Event", metadata: { namespace, name } },
  ...{ involvedObject: { uid: "a" }, lastTimestamp: null, ...fields },
});
const objects = [
  { ...pod, status: { phase: "Pending" } },
  event("repeated", {
    message: "Insufficient cpu",
    eventTime: "2026-01-01T09:00:00.000000Z",
    series: { lastObservedTime: "2026-01-01T11:00:00.000000Z" },
  }),
  event("single", { message: "unbound claim", eventTime: "2026-01-01T10:00:00.000000Z" }),
  event("without message", {}),
];
const store = { title: "Redis", host: "redis", port: 6379, namespace, service: "nx-redis" };
const secret = { apiVersion: "v1", kind: "Secret", metadata: { namespace, name: "login" } };

beforeEach(() => void jest.resetModules());

/** What `npm run status` prints to a user who may not read these paths, or the state. */
async function status(forbidden: RegExp, has: readonly TestObject[] = objects): Promise<string> {
  const replace = (file: string, exports: object) =>
    jest.doMock(`../../../${file}.ts`, () => ({ ...jest.requireActual<object>(`../../../${file}.ts`), ...exports }));
  const report = { phase: (_: string, work: () => unknown) => work() };
  replace("components/kubernetes/client/api", { openClusterApi: () => clusterWith(has, forbidden) });
  replace("tools/launcher/commands/connect", { kubectlFor: () => Promise.resolve({}) });
  replace("tools/launcher/drift/declared", { declaredObjects: () => [secret] });
  replace("tools/launcher/pulumi/stores", {
    clusterOf: () => ({}),
    reporterOf: () => report,
    connectionsIn: () => [store],
    deployedStack: () =>
      forbidden.test("state") ? Promise.reject(new Error("not logged in")) : Promise.resolve({ stack: {}, locks: [] }),
  });
  const { statusCommand } = await import("../../../tools/launcher/commands/status.ts");
  const log = jest.spyOn(console, "log").mockReturnValue();
  try {
    expect(await statusCommand({ name: "any", context: "bana-staging", stack: "staging" })).toBe(1);
    const printed = stripVTControlCharacters(log.mock.calls.join("\n"));
    expect(printed).toMatch(/\nThe data layer is NOT healthy: \d+ failures?.*$/);
    return printed;
  } finally {
    log.mockRestore();
  }
}

test("a pending pod has the scheduler's latest event, which has no lastTimestamp", async () => {
  expect(await status(/^$/)).toMatch(/nx-broker\/nx-redis-0\n +Insufficient cpu\nstore +no pod +Redis/);
});

test.each([
  ["events", /events/],
  ["pods", /nx-search\/pods/],
  ["store", /discovery/],
  ["operator", /strimzi/],
  ["backups", /batch/],
])("a failure of the part %s hides no other", async (part, forbidden) => {
  const printed = await status(forbidden);
  expect(printed).toMatch(new RegExp(`^${part} +unknown .*\n?.*HTTP 403`, "m"));
  expect(printed).toMatch(/^pod .*nx-redis-0.*^store .*Redis.*^object +differs +Secret nx-broker\/login: missing/ms);
});

test("the events of the operators' namespaces are needed only for an unhealthy pod there", async () => {
  const outside = /(nx-operators|cert-manager|strimzi)\/events/;
  const operator = { ...pod, metadata: { namespace: "cert-manager", name: "webhook", uid: "b" } };
  const withOperator = (ready: string) =>
    status(outside, [...objects, { ...operator, status: { conditions: [{ type: "Ready", status: ready }] } }]);
  expect(await withOperator("True")).not.toContain("HTTP 403");
  jest.resetModules();
  expect(await withOperator("False")).toMatch(/^events +unknown .*cert-manager/m);
});

test("a manual change is listed before the stores' failures, and says what has changed", async () => {
  expect(await status(/^$/)).toMatch(
    /^FAILURE +Objects differ from the stack\n +Secret nx-broker\/login: missing\n.*^FAILURE +A store's Service/ms,
  );
});

test("without the state, the cluster is still checked", async () => {
  expect(await status(/^state$|batch/)).toMatch(/^pod .*^stack +unknown +not logged in.*^backups /ms);
});

test("an unfinished first step to TLS is reported, though only a finished one leaves a record", async () => {
  const metadata = { ...pod.metadata, annotations: { [modeAnnotation]: "offered" } };
  expect(await status(/^$/, [{ ...pod, metadata, status: {} }])).toMatch(/^tls +changing +from off to offered/m);
});

const unready = { type: "Ready", status: "False", lastTransitionTime: "2026-01-01T12:00:00Z" };
const scheduled = { ...pod, spec: { nodeName: "w1" }, status: { phase: "Running", conditions: [unready] } };
const probe = (lastTimestamp: string) => event("probe", { message: "probe failed", lastTimestamp });

test("a lost node comes first, and its pods have no events", async () => {
  const node = { apiVersion: "v1", kind: "Node", metadata: { name: "w1" }, status: { conditions: [unready] } };
  const printed = await status(/^$/, [node, scheduled, probe("2026-01-01T12:00:00Z")]);
  expect(printed).toMatch(/^cluster .*\nnode +lost +w1, since 2026-01-01T12:00:00Z\n/);
  expect(printed.slice(printed.indexOf("FAILURE"))).toMatch(/^FAILURE +A node is lost.*\n +Pods on w1: nx-redis-0\n/);
  expect(printed).toMatch(/^pod +lost +nx-broker\/nx-redis-0\nstore/m);
});

test("only warnings about a pod's present state explain it", async () => {
  const lastTimestamp = "2026-01-01T12:00:01Z";
  const stale = [
    event("started", { type: "Normal", message: "Started container", lastTimestamp }),
    event("waited", { reason: "FailedScheduling", message: "Insufficient cpu", lastTimestamp }),
    probe("2026-01-01T11:48:00Z"),
  ];
  expect(await status(/^$/, [scheduled, ...stale])).toMatch(/nx-redis-0\nstore/);
});

test("the probe that made a pod unready is shown, also without the right to list nodes", async () => {
  const printed = await status(/nodes/, [scheduled, probe("2026-01-01T11:59:58Z")]);
  expect(printed).toMatch(/^nodes +unknown .*\npod .*nx-redis-0\n +probe failed/m);
});
