import { beforeAll, expect, test } from "@jest/globals";
import * as pulumi from "@pulumi/pulumi";
import { refuseRemoval } from "../../../components/operators/removal.ts";
import { untilWebhooksAnswer } from "../../../components/operators/webhook.ts";
import { clusterAnswering, clusterWith, type TestObject } from "./cluster.ts";

const run = async ({ callback }: pulumi.ResourceHook, name = "any") =>
  callback({ urn: "any", id: "any", type: "any", name });

const metadata = { namespace: "shop", name: "one" };
const database = { apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster", metadata };

beforeAll(async () => {
  await pulumi.runtime.setMocks({ newResource: ({ name }) => ({ id: name, state: {} }), call: () => ({}) });
  // The SDK's stand-in for the engine does not know hooks.
  const registerResourceHook = (_: unknown, done: (error: null) => void) => done(null);
  Object.assign(pulumi.runtime.getMonitor() ?? {}, { registerResourceHook });
});

test("webhooks are asked with dry runs until they answer, if only with a refusal", async () => {
  const asked: string[] = [];
  const body = JSON.stringify({ resources: [{ kind: "Cluster", name: "clusters", namespaced: true }] });
  const api = clusterAnswering((path, request) => {
    if (request?.method !== "POST") return Promise.resolve({ status: 200, body });
    return Promise.resolve({ status: asked.push(path) === 1 ? 500 : 422, body: "" });
  });
  await run(untilWebhooksAnswer(api, { title: "any", port: 1, plural: "clusters", object: database }));
  expect(asked).toEqual(Array(2).fill("/apis/postgresql.cnpg.io/v1/namespaces/shop/clusters?dryRun=All"));
});

test("an operator may go when the same update has deleted its objects", async () => {
  const names = { kind: "Cluster", plural: "clusters" };
  const spec = { group: "postgresql.cnpg.io", names, versions: [{ name: "v1", served: true }] };
  const definition = { apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata, spec };
  const objects: TestObject[] = [definition, database];
  const hook = refuseRemoval(clusterWith(objects));
  await expect(run(hook, "cnpg-controller-manager")).rejects.toThrow("Cluster shop/one");
  objects.pop();
  await expect(run(hook, "cnpg-controller-manager")).resolves.toBeUndefined();
});
