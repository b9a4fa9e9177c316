import { describe, expect, jest, test } from "@jest/globals";
import { log } from "../../../components/contract/messages.ts";
import { superviseCluster } from "../../../components/postgresql/cloudnative-pg/settled.ts";
import { checkRestart } from "../../../components/update/lost-pods.ts";
import { superviseRollout } from "../../../components/update/rollout.ts";
import { clusterWith } from "./cluster.ts";

jest.spyOn(log, "status").mockResolvedValue();
const warned = jest.spyOn(log, "warn").mockResolvedValue();

const namespace = "nx-persistent";
const labels = { app: "one", "strimzi.io/name": "one-kafka", "cnpg.io/cluster": "one", "cnpg.io/podRole": "instance" };
const condition = (type: string, status: string) => ({ conditions: [{ type, status }] });
const node = (ready: string, spec = {}) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "b" },
  spec,
  status: condition("Ready", ready),
});
const pod = (name: string, spec: object, status: object) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { namespace, name, labels },
  spec,
  status,
});
const ready = pod("one-0", { nodeName: "a" }, condition("Ready", "True"));
const down = pod("one-1", { nodeName: "b" }, condition("Ready", "False"));
const pending = pod("one-1", {}, condition("PodScheduled", "False"));
const afterLoss = [node("Unknown"), ready, down];
const cause = "pod one-1 is on node b, which is NotReady";
const limits = { progressDeadlineMs: 0, failureGraceMs: 0, pollMs: 1, calmPolls: 1 };

const workload = (image: string, kind = "StatefulSet") => ({
  apiVersion: "apps/v1",
  kind,
  metadata: { namespace, name: "one" },
  spec: { replicas: 2, selector: { matchLabels: { app: "one" } }, template: { spec: { containers: [{ image }] } } },
});

describe("a change that restarts a store", () => {
  test.each([
    ["StatefulSet", cause, afterLoss],
    ["Kafka", cause, afterLoss],
    ["StatefulSet", "Pending while node b is NotReady", [node("Unknown"), ready, pending]],
    ["StatefulSet", "Pending while node b is cordoned", [node("True", { unschedulable: true }), ready, pending]],
  ])("of a %s is refused: %s", async (kind, message, objects) => {
    await expect(checkRestart(clusterWith(objects), workload("old", kind), workload("new", kind))).rejects.toThrow(
      message,
    );
  });

  test.each([
    ["a pod crashes on a healthy node", clusterWith([node("True"), ready, down])],
    ["a new node starts", clusterWith([node("False"), ready, pending])],
    ["no pod is ready", clusterWith([node("Unknown"), pending])],
    ["the user may not read nodes", clusterWith(afterLoss, /nodes/)],
  ])("passes if %s", async (_, api) => {
    await expect(checkRestart(api, workload("old"), workload("new"))).resolves.toBeUndefined();
  });
});

test("a change that restarts nothing passes, and does not wait for the lost pod; a rollout that needs it fails", async () => {
  await checkRestart(clusterWith(afterLoss), workload("old"), workload("old"));
  const outcome = (updatedReplicas: number) => {
    const live = { ...workload("old"), status: { replicas: 2, updatedReplicas, readyReplicas: 1 } };
    return superviseRollout(clusterWith([live, ...afterLoss]), "", live, limits).outcome();
  };
  await outcome(2);
  expect(warned).toHaveBeenLastCalledWith(expect.stringContaining(cause));
  await expect(outcome(1)).rejects.toThrow(`did not roll out: ${cause}`);
});

test("an update does not wait for a lost replica of PostgreSQL, but for the failover of a lost primary", async () => {
  const outcome = (currentPrimary: string, targetPrimary = currentPrimary) => {
    const status = {
      phase: "Waiting for the instances to become active",
      readyInstances: 1,
      currentPrimary,
      targetPrimary,
    };
    const cluster = { ...workload("", "Cluster"), apiVersion: "postgresql.cnpg.io/v1", spec: { instances: 2 }, status };
    return superviseCluster(clusterWith([cluster, ...afterLoss]), "", "one", limits);
  };
  await outcome("one-0");
  expect(warned).toHaveBeenLastCalledWith(expect.stringMatching(`PostgreSQL.*${cause}`));
  await expect(outcome("one-1")).rejects.toThrow(cause);
  await expect(outcome("one-0", "one-2")).rejects.toThrow("is not ready");
});
