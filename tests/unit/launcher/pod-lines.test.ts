import { expect, test } from "@jest/globals";
import { podProblems } from "../../../tools/launcher/status/pod-lines.ts";

const ofLayer = { "app.kubernetes.io/part-of": "bana-data-layer" };

test.each([
  ["nx-backend", "nightly-report-abcde", {}, "warning"],
  ["nx-backend", "nx-commerce-abcde", {}, "warning"],
  ["shop", "checkout-abcde", {}, "warning"],
  ["nx-persistent", "forgotten-debug-pod", {}, "warning"],
  ["nx-persistent", "init-abcde", ofLayer, "failure"],
  ["nx-broker", "nx-entity-operator-abcde", {}, "failure"],
  ["cnpg-system", "cnpg-controller-manager-abcde", {}, "failure"],
  ["kube-system", "coredns-abcde", {}, "failure"],
])("the failed pod %s/%s with the labels %j is a %s", (namespace, name, labels, severity) => {
  const pod = { metadata: { namespace, name, labels, uid: "a" }, status: { phase: "Failed" } };
  expect(podProblems([pod], [], "kubectl")).toMatchObject([{ severity }]);
});
