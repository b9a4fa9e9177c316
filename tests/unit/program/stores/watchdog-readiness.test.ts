/** What an update says about PostgreSQL's watchdog. `tests/integration/workarounds/watchdog-check.test.ts` shows when it checks. */
import * as pulumi from "@pulumi/pulumi";
import { warnUnlessWorking } from "../../../../components/stores/postgresql/cloudnative-pg/watchdog/readiness.ts";
import { clusterAnswering, clusterWith, type TestObject } from "../../../support/mock-cluster.ts";

jest.spyOn(pulumi.log, "info").mockResolvedValue();
const warn = jest.spyOn(pulumi.log, "warn").mockResolvedValue();

const labels = { "app.kubernetes.io/name": "nx-postgresql-watchdog" };
const namespace = "nx-persistent";

const deployment = (status: object, replicas = 2): TestObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "nx-postgresql-watchdog", namespace, ...{ generation: 2 } },
  spec: { replicas, selector: { matchLabels: labels } },
  status: { observedGeneration: 2, replicas, updatedReplicas: replicas, ...status },
});

const pod = (status: object = { phase: "Running" }): TestObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "watchdog-1", namespace, labels },
  spec: { nodeName: "worker" },
  status,
});

const lostNode = { apiVersion: "v1", kind: "Node", metadata: { name: "worker" } };
/** With these, a test that expects an early end would run out of time. */
const patient = { progressDeadlineMs: 3_600_000, failureGraceMs: 0, pollMs: 1 };
const impatient = { ...patient, progressDeadlineMs: 0 };

async function warningOf(objects: readonly TestObject[], limits = patient, log = "") {
  warn.mockClear();
  await warnUnlessWorking(Object.assign(clusterWith(objects), { log: () => Promise.resolve(log) }), "urn", limits);
  return warn.mock.calls.map(([text]) => text).join("\n");
}

test("one ready pod is enough, so an update does not wait for the pod on a lost node", async () => {
  expect(await warningOf([deployment({ readyReplicas: 1 }), pod(), lostNode])).toBe("");
});

test("it waits for a pod that becomes ready later", async () => {
  const objects = [deployment({}), pod()];
  const warning = warningOf(objects);
  setImmediate(() => (objects[0] = deployment({ readyReplicas: 1 })));
  expect(await warning).toBe("");
});

test("the warning repeats what the watchdog still complains of, and names the runbook's section", async () => {
  const log = [
    "cannot check the primaries: SSLCertVerificationError: certificate has expired",
    "cannot check the replication slots: connection refused",
    "the replication slots can be checked again",
  ];
  const warning = await warningOf([deployment({}), pod()], impatient, log.join("\n"));
  expect(warning).toMatch(/^PostgreSQL's watchdog is not ready: .*certificate has expired\n.*docs\/on-call\.md/);
  expect(warning).not.toContain("refused");
});

test.each([
  ["the only ready pod is of the former template", { updatedReplicas: 1, readyReplicas: 1 }],
  ["the controller has not seen the change", { observedGeneration: 1, readyReplicas: 2 }],
])("it warns if %s", async (_, status) => {
  expect(await warningOf([deployment(status), pod()], impatient)).toContain("none of its current pods is ready");
});

const waiting = { reason: "ImagePullBackOff", message: "not found" };
const unpulled = pod({ containerStatuses: [{ name: "watchdog", image: "mirror/sidecar", state: { waiting } }] });

test.each([
  ["image mirror/sidecar", [deployment({}), unpulled]],
  ["node worker, which is NotReady", [deployment({}), pod(), lostNode]],
  ["scaled down", [deployment({}, 0)]],
  ["does not exist", [pod()]],
])("it warns without waiting for the deadline: %s", async (cause, objects) => {
  expect(await warningOf(objects)).toContain(cause);
});

test("an API server that fails gives a warning, and does not fail the update", async () => {
  const failing = clusterAnswering(() => Promise.resolve({ status: 500, body: "" }));
  await warnUnlessWorking(failing, "urn", patient);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining("HTTP 500"));
});
