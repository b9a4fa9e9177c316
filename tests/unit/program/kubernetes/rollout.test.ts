import { stamp } from "../../../../components/kubernetes/update/repairs.ts";
import { pendingRollout } from "../../../../components/kubernetes/update/rollout-status.ts";
import { endOfRollout } from "../../../../components/workarounds/rollout-condition.ts";

const rolled = {
  metadata: { generation: 2 },
  spec: { replicas: 3, selector: {}, template: {}, serviceName: "s" },
  status: { observedGeneration: 2, replicas: 3, updatedReplicas: 3, readyReplicas: 3 },
};

test("a rollout is complete when all pods are updated and ready", () => {
  expect(pendingRollout(rolled)).toBeUndefined();
});

test.each([
  [{ observedGeneration: 1 }, "the controller has not observed the change"],
  [{ replicas: 4 }, "1 of 4 pods are pending termination"],
  [{ updatedReplicas: 1 }, "1 of 3 pods are updated"],
  [{ readyReplicas: 2 }, "2 of 3 pods are ready"],
])("a rollout with %j is pending", (status, pending) => {
  expect(pendingRollout({ ...rolled, status: { ...rolled.status, ...status } })).toBe(pending);
});

test("the rollout of a Deployment is pending while its only old pod stops", () => {
  const stopping = { observedGeneration: 2 };
  expect(pendingRollout({ ...rolled, spec: { ...rolled.spec, replicas: 1 }, status: stopping })).toBe(
    "0 of 1 pods are ready",
  );
});

test("a rollout with zero replicas is complete without pods", () => {
  const status = { observedGeneration: 2, replicas: 0 };
  expect(pendingRollout({ ...rolled, spec: { ...rolled.spec, replicas: 0 }, status })).toBeUndefined();
});

test("the provider's wait does not end at the version of a StatefulSet from before a repair", () => {
  const time = "2026-01-02T03:04:05.678Z";
  expect(endOfRollout("StatefulSet", { [stamp]: time })).toContain(
    `&&$.metadata.annotations['${stamp}']=='${time}'&&(`,
  );
});

test("other text in place of a repair's time does not become part of the wait", () => {
  expect(endOfRollout("StatefulSet", { [stamp]: "x'||$.kind=='y" })).toBe(endOfRollout("StatefulSet"));
});
