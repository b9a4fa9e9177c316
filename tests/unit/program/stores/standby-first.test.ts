import { beforeAll, beforeEach, describe, expect, test } from "@jest/globals";
import { livePrimary } from "../../../../components/stores/postgresql/statefulset/live-primary.ts";
import { planOf } from "../../../support/golden/plan.ts";
import type { Plan } from "../../../support/golden/plan.ts";
import { clusterWith } from "../../../support/mock-cluster.ts";

const [first, second] = ["nx-postgresql-primary", "nx-postgresql-replica"] as const;
const typeOfServers = "kubernetes:apps/v1:StatefulSet";

describe("the server that serves as the primary", () => {
  const server = (name: string, component: string, readyReplicas: number) => ({
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: { namespace: "nx-persistent", name },
    spec: { template: { metadata: { labels: { "app.kubernetes.io/component": component } } } },
    status: { readyReplicas },
  });

  test.each([
    ["is the one with the role", [server(first, "replica", 1), server(second, "primary", 1)], second],
    ["is none while it is not ready", [server(first, "primary", 0), server(second, "replica", 1)], undefined],
    ["is none in an empty cluster", [], undefined],
  ])("%s", async (_, objects, expected) => {
    expect(await livePrimary(clusterWith(objects))).toBe(expected);
  });
});

describe("an update while a primary serves", () => {
  let plan: Plan;
  let takeTurn: (server: string, annotations?: object) => Promise<void>;
  /** What the primary answers about its standby, one answer a query. */
  let answers: string[][];

  beforeAll(async () => {
    const statefulSet = "../../../../components/stores/postgresql/statefulset";
    jest.doMock(`${statefulSet}/live-primary.ts`, () => ({ livePrimary: () => Promise.resolve(first) }));
    jest.doMock(`${statefulSet}/query.ts`, () => ({ queryOn: () => Promise.resolve(answers.shift() ?? []) }));
    plan = await planOf("local");
  });

  beforeEach(async () => {
    const { standbyFirst } = await import("../../../../components/stores/postgresql/statefulset/standby-first.ts");
    const { callback } = standbyFirst(clusterWith([]), first);
    const inputs = (annotations: object) => ({ spec: { template: { metadata: { annotations } } } });
    takeTurn = async (name, annotations = {}) => {
      const resource = { urn: "any", id: "any", type: typeOfServers, name };
      await callback({ ...resource, oldInputs: inputs({}), newInputs: inputs(annotations) });
    };
  });

  test("changes the standby before the primary", () => {
    expect(plan.waits.get(`${typeOfServers} ${first}`)).toContain(second);
    expect(plan.waits.get(`${typeOfServers} ${second}`)).not.toContain(first);
  });

  test("waits until a changed standby streams", async () => {
    answers = [["streaming"], [], ["catchup"], ["streaming"], ["not asked"]];
    await takeTurn(second);
    await takeTurn(first);
    expect(answers).toEqual([["not asked"]]);
  });

  test("does not wait for a standby that it does not change", async () => {
    answers = [["not asked"]];
    await takeTurn(first);
    expect(answers).toEqual([["not asked"]]);
  });

  test("does not wait for a standby whose new password only the restart of the primary sets", async () => {
    const login = "checksum/repl-user";
    const primary = plan.resources.find(({ type, name }) => type === typeOfServers && name === first);
    expect(primary).toHaveProperty(["inputs", "spec", "template", "metadata", "annotations", login]);
    answers = [["streaming"], ["not asked"]];
    await takeTurn(second);
    await takeTurn(first, { [login]: "new" });
    expect(answers).toEqual([["not asked"]]);
  });
});
