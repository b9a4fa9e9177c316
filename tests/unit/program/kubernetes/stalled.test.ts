import { afterEach, beforeAll, describe, expect, jest, test } from "@jest/globals";
import { log } from "../../../../components/contract/messages.ts";
import { failIfBlocked } from "../../../../components/kubernetes/update/jobs.ts";
import { providerTimeout, superviseRollout } from "../../../../components/kubernetes/update/rollout.ts";
import { clusterWith, type TestObject } from "../../../support/mock-cluster.ts";
import { named } from "../../../support/preflight.ts";

beforeAll(() => {
  for (const level of ["info", "status", "warn"] as const) jest.spyOn(log, level).mockResolvedValue();
});

const limits = { progressDeadlineMs: 60_000, failureGraceMs: 0, pollMs: 1 };

const workload = (kind: string, status: object) =>
  named("apps/v1", kind, "shop/one", { spec: { template: {}, selector: { matchLabels: { app: "one" } } }, status });
const set = (status: object = {}) => workload("StatefulSet", { replicas: 1, updateRevision: "new", ...status });

function pod(revision: Record<string, string>, status: object, creationTimestamp = ""): TestObject {
  const metadata = { namespace: "shop", name: "one-0", labels: { app: "one", ...revision }, creationTimestamp };
  const containerStatuses = [{ name: "server", image: "server:none", ...status }];
  return { apiVersion: "v1", kind: "Pod", metadata, status: { containerStatuses } };
}
const [updated, former] = [{ "controller-revision-hash": "new" }, { "controller-revision-hash": "old" }];
const waiting = (reason: string) => ({ state: { waiting: { reason } } });
const crashing = {
  ...waiting("CrashLoopBackOff"),
  restartCount: 3,
  lastState: { terminated: { exitCode: 1, message: "starting\nFATAL: no such option" } },
};

/** How the wait ends, and which pods it has deleted. Only a rollout without an obstacle lasts until its time is up. */
async function outcome(object: TestObject, ...others: readonly TestObject[]) {
  const api = clusterWith([object, ...others]);
  const deleted = jest.spyOn(api, "delete").mockResolvedValue();
  const error = await superviseRollout(api, "", object, { ...limits, progressDeadlineMs: 0 })
    .outcome()
    .then(() => "", String);
  return { error, deleted: new Set(deleted.mock.calls.map(([{ metadata }]) => metadata.name)).size };
}
const timeIsUp = /did not roll out: 0 of 1 pods are updated\. See/;

test("an update waits until its pods are ready, and ends if the workload is deleted", async () => {
  const ready = [0, 1];
  const object = workload("Deployment", {
    toJSON: () => ({ replicas: 1, updatedReplicas: 1, readyReplicas: ready.shift() }),
  });
  await superviseRollout(clusterWith([object]), "urn", object, limits).outcome();
  expect(ready).toEqual([]);
  expect(log.status).toHaveBeenLastCalledWith("urn", "0 of 1 pods are ready");
  await expect(superviseRollout(clusterWith([]), "", object, limits).outcome()).rejects.toThrow(
    "shop/one did not roll out: it was deleted",
  );
});

test.each([
  ["an image that cannot be pulled", waiting("ErrImagePull"), /pod shop\/one-0 cannot start: image server:none/],
  ["a crash loop", crashing, /is in CrashLoopBackOff: server exited with 1: FATAL: no such option/],
  ["a slow pull", waiting("ContainerCreating"), timeIsUp],
  ["a first crash", { ...crashing, restartCount: 1 }, timeIsUp],
])("the wait for a pod with %s", async (_, status, error) => {
  expect(await outcome(set(), pod(updated, status))).toEqual({ error: expect.stringMatching(error), deleted: 0 });
});

test("pods of a former revision end no wait, and are deleted only if they cannot pull their image", async () => {
  const error = expect.stringMatching(timeIsUp);
  expect(await outcome(set(), pod(former, crashing))).toEqual({ error, deleted: 0 });
  expect(await outcome(set(), pod(former, waiting("ImagePullBackOff")))).toEqual({ error, deleted: 1 });
  const pods = [pod({ "pod-template-hash": "new" }, {}, "2"), pod({ "pod-template-hash": "old" }, crashing, "1")];
  expect(await outcome(workload("Deployment", { replicas: 1 }), ...pods)).toEqual({ error, deleted: 0 });
});

test("a request that fails does not end the provider's wait; an obstacle does, with a label that goes again", async () => {
  const object = set();
  const api = clusterWith([object, pod(updated, crashing)]);
  jest.spyOn(api, "pods").mockRejectedValueOnce(new Error("HTTP 503"));
  const labelled = new Promise((resolve) => {
    jest.spyOn(api, "patch").mockImplementation((_, [operation]) => {
      resolve(Object.assign(object.metadata, { labels: operation?.value }).labels);
      return Promise.resolve();
    });
  });
  const rollout = superviseRollout(api, "", object, limits);
  expect(await labelled).toEqual({ "bana.data/given-up": "true" });
  await expect(rollout.outcome()).rejects.toThrow("FATAL: no such option");
  expect(object.metadata.labels).toEqual({});
});

test("a workload that a takeover deletes and makes again does not fail the update", async () => {
  const object = set({ updatedReplicas: 1, readyReplicas: 1 });
  const api = clusterWith([object]);
  const answers = [object, undefined];
  const madeAgain = new Promise((resolve) => {
    jest.spyOn(api, "read").mockImplementation(() => {
      if (answers.length === 0) resolve(undefined);
      return Promise.resolve(answers.length === 0 ? object : answers.shift());
    });
  });
  const rollout = superviseRollout(api, "", object, limits);
  await madeAgain;
  await expect(rollout.outcome()).resolves.toBeUndefined();
});

test("pods that the cluster refuses end the wait", async () => {
  const conditions = [{ type: "ReplicaFailure", message: "exceeded quota" }];
  expect((await outcome(workload("Deployment", { conditions }))).error).toContain(
    "cannot create its pods: exceeded quota",
  );
});

test.each([
  ["cannot pull its image", waiting("ErrImagePull"), 1],
  ["pulls slowly", waiting("ContainerCreating"), 0],
])("a Job whose pod %s", async (_, status, patches) => {
  let reads = 0;
  const conditions = () => (++reads > 5 ? [{ type: "Complete" }] : []);
  const job = { ...workload("Job", { toJSON: () => ({ conditions: conditions() }) }), apiVersion: "batch/v1" };
  const api = clusterWith([job, pod({}, status)]);
  const patch = jest.spyOn(api, "patch").mockResolvedValue();
  await failIfBlocked(api, "", job, limits);
  expect(patch).toHaveBeenCalledTimes(patches);
});

describe("a rollout of nine pods that may each load for an hour", () => {
  const containers = [{ name: "server", startupProbe: { periodSeconds: 1, failureThreshold: 3600 } }];
  const spec = { replicas: 9, selector: { matchLabels: { app: "one" } }, template: { spec: { containers } } };

  afterEach(() => jest.spyOn(Date, "now").mockRestore());

  /** How and when the wait ends, on a clock that advances five minutes with each poll. */
  async function end(phase: string, statusAt: (minutes: number) => object): Promise<string> {
    let minutes = -5;
    jest.spyOn(Date, "now").mockImplementation(() => minutes * 60_000);
    const status = { toJSON: () => ({ replicas: 9, ...statusAt((minutes += 5)) }) };
    const object = named("apps/v1", "StatefulSet", "shop/one", { spec, status });
    const api = clusterWith([object, { ...pod(updated, {}), status: { phase } }]);
    return superviseRollout(api, "", object, { ...limits, progressDeadlineMs: 20 * 60_000 })
      .outcome()
      .then(
        () => `complete after ${minutes}`,
        () => `failed after ${minutes}`,
      );
  }

  test("goes on as long as it makes progress, within the provider's limit", async () => {
    const steady = (minutes: number) => ({ updatedReplicas: Math.floor(minutes / 50), readyReplicas: 9 });
    expect(await end("Running", steady)).toBe("complete after 450");
    expect(parseInt(providerTimeout({ spec }))).toBeGreaterThan(9 * 60);
  });

  test("fails after 20 minutes with a pending pod, and after that hour with a flapping one", async () => {
    expect(await end("Pending", () => ({}))).toBe("failed after 25");
    expect(await end("Running", (minutes) => ({ readyReplicas: 7 + (minutes % 2) }))).toBe("failed after 70");
  });
});
