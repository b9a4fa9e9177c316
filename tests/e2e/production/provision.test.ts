import { eventually } from "../../support/eventually.ts";
import { isReady, list, type Pod } from "../support/kubernetes.ts";
import { planned, pulumi } from "../support/stack.ts";

describe("a new production layer", () => {
  // An active Pooler may have a pod that is not ready yet.
  test("has all pods Ready and all Jobs completed soon after up ends", async () => {
    await eventually(
      async () => {
        const unready = (await list<Pod>("pods")).filter((pod) => pod.status.phase !== "Succeeded" && !isReady(pod));
        expect(unready.map(({ metadata }) => `${metadata.namespace ?? ""}/${metadata.name}`)).toEqual([]);
      },
      { timeout: 60 },
    );
    const pods = await list<Pod>("pods");
    const workloads = new Set(pods.map(({ metadata }) => metadata.name.replace(/-[^-]*$/, "")));
    expect([...workloads]).toEqual(expect.arrayContaining(["nx-postgresql", "nx-redis", "nx-kafka", "nx-typesense"]));
  });

  test("has no changes in a second preview", async () => {
    expect(await planned()).toEqual([]);
  });

  test("has no changes in a refresh", async () => {
    await pulumi("refresh", "--yes", "--skip-preview", "--expect-no-changes");
  });
});
