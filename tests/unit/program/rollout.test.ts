import { stamp } from "../../../components/kubernetes/repairs.ts";
import { endOfWait, pendingRollout } from "../../../components/kubernetes/rollout.ts";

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
  [{ replicas: 2 }, "2 of 3 pods exist"],
  [{ updatedReplicas: 1 }, "1 of 3 pods are updated"],
  [{ readyReplicas: 2 }, "2 of 3 pods are ready"],
])("a rollout with %j is pending", (status, pending) => {
  expect(pendingRollout({ ...rolled, status: { ...rolled.status, ...status } })).toBe(pending);
});

test("the rollout of a Deployment is pending while its only old pod stops", () => {
  const stopping = { observedGeneration: 2 };
  expect(pendingRollout({ ...rolled, spec: { ...rolled.spec, replicas: 1 }, status: stopping })).toBe(
    "0 of 1 pods exist",
  );
});

test("a rollout with zero replicas is complete without pods", () => {
  const status = { observedGeneration: 2, replicas: 0 };
  expect(pendingRollout({ ...rolled, spec: { ...rolled.spec, replicas: 0 }, status })).toBeUndefined();
});

describe("the provider's wait does not end at the version of a StatefulSet", () => {
  const ownAnnotation = "[?$.metadata.annotations['pulumi.com/waitFor']&&(";

  test("from before an upgrade that only adds the wait", () => {
    expect(endOfWait()).toContain(ownAnnotation);
  });

  test("from before a repair", () => {
    const time = "2026-01-02T03:04:05.678Z";
    expect(endOfWait({ [stamp]: time })).toContain(`[?$.metadata.annotations['${stamp}']=='${time}'&&(`);
  });
});

test("text that somebody has put in place of a repair's time does not become part of the wait", () => {
  expect(endOfWait({ [stamp]: "x'||$.kind=='y" })).toBe(endOfWait());
});
