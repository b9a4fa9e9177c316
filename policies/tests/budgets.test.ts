import { inShop, just, usePack } from "./checking.ts";
import { unknownText } from "./engine.ts";
import { app, workload } from "./network-support.ts";
import type { Json } from "./support.ts";

const { verdicts } = usePack();

const web = (replicas?: number, name = "web") => workload("shop", name, { replicas, labels: { app: "web" } });
const budget = (spec: Json, name?: string) =>
  inShop("policy/v1:PodDisruptionBudget", { spec: { selector: app("web"), ...spec } }, name);
const autoscaler = (minReplicas: unknown, kind = "Deployment") =>
  inShop("autoscaling/v2:HorizontalPodAutoscaler", { spec: { scaleTargetRef: { kind, name: "web" }, minReplicas } });
const keda = inShop("keda.sh/v1alpha1:ScaledObject", { spec: { scaleTargetRef: { name: "web" }, minReplicaCount: 2 } });
const blocked = ["advisory blocked-drain"];

test.each([
  ["no unavailable pod", [web(3), budget({ maxUnavailable: "0%" })], blocked],
  ["the only pod", [web(), budget({ minAvailable: 1 })], blocked],
  ["a percentage that rounds up to all", [web(3), budget({ minAvailable: "67%" })], blocked],
  ["a percentage that leaves one", [web(3), budget({ minAvailable: "66%" })], []],
  ["two workloads", [web(2), web(1, "canary"), budget({ minAvailable: 2 })], []],
  ["no pods", [web(0), budget({ maxUnavailable: 0 })], []],
  ["pods outside the stack", [budget({ minAvailable: 1 })], []],
  ["two budgets", [web(3), budget({ maxUnavailable: 1 }), budget({ maxUnavailable: 1 }, "b")], blocked],
  ["an autoscaler above the budget", [web(), autoscaler(3), budget({ minAvailable: 2 })], []],
  ["an autoscaler down to the budget", [web(5), autoscaler(2), budget({ minAvailable: 2 })], blocked],
  ["an unknown minimum", [web(), autoscaler(unknownText), budget({ minAvailable: 2 })], []],
  ["an autoscaler of another kind", [web(), autoscaler(3, "StatefulSet")], []],
  ["KEDA", [web(), keda], ["advisory autoscaled"]],
])("%s", async (_, stack, expected) => {
  expect(await verdicts(stack, just("pod-disruption-budget"))).toEqual(expected);
});
