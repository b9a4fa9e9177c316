import { afterEach, beforeEach, expect, jest, test } from "@jest/globals";
import * as pulumi from "@pulumi/pulumi";
import { checkCapacity, NoCapacity } from "../../../../components/layer/capacity/capacity-check.ts";
import { settingsSchema } from "../../../../components/settings/schema.ts";

const nodeSelector = { pool: "any" };

/** Two pods of one core each. */
const deployment = {
  type: "kubernetes:apps/v1:Deployment",
  inputs: {
    metadata: { name: "two-cores", namespace: "any" },
    spec: {
      replicas: 2,
      strategy: { type: "Recreate" },
      template: {
        spec: { nodeSelector, containers: [{ name: "main", resources: { requests: { cpu: "1", memory: "1Gi" } } }] },
      },
    },
  },
};

/** Checks them on so many nodes of one core. */
function checkOn(count: number | undefined, ...clusters: string[]): Promise<void> {
  const nodes = count === undefined ? {} : { nodes: { count, cpu: 1, memory: "4Gi" } };
  const { nodePools } = settingsSchema.parse({
    cluster: { context: "any" },
    nodePools: { stateful: { nodeSelector, ...nodes } },
  });
  const spec = {
    instances: 1,
    storage: { size: "1Gi" },
    resources: { requests: { cpu: "1" } },
    affinity: { nodeSelector },
  };
  const type = "kubernetes:postgresql.cnpg.io/v1:Cluster";
  const planned = clusters.map((name) => ({ type, inputs: { metadata: { name, namespace: "any" }, spec } }));
  return checkCapacity(nodePools, [deployment, ...planned], "active");
}

let warn: jest.SpiedFunction<typeof pulumi.log.warn>;
beforeEach(() => {
  warn = jest.spyOn(pulumi.log, "warn").mockResolvedValue();
});
afterEach(() => {
  warn.mockRestore();
});

test("pods without a place are an error that names them, says that nothing was changed, and has no stack", async () => {
  const error: unknown = await checkOn(1).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(NoCapacity);
  expect(error).toMatchObject({
    stack: "",
    message: expect.stringMatching(
      /; nothing was changed\.\n {2}- bana-data-layer:nodePools\.stateful\.nodes: .* 1 of two-cores\./,
    ) as unknown,
  });
});

test("pods with a place only while no node is down are a warning", async () => {
  await checkOn(2);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("only while no node is down"));
});

test("pods on nodes that are not declared pass without a word", async () => {
  await checkOn(undefined);
  expect(warn).not.toHaveBeenCalled();
});

test("a recovery without a place is a warning", async () => {
  await checkOn(3, "active", "recovered");
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("has no place for"));
  await expect(checkOn(2, "active")).rejects.toThrow(NoCapacity);
});
