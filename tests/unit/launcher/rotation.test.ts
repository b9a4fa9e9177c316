import { expect, test } from "@jest/globals";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { rotationReport } from "../../../tools/launcher/status/rotation.ts";

function reportOf(generations?: string) {
  const api = { lookUp: () => Promise.resolve({ object: generations && { data: { generations } } }) };
  return rotationReport({ name: "default", stack: "local" }, api as unknown as ClusterApi);
}

test("status warns while two generations work, and names the update that revokes the former one", async () => {
  const [problem] = (await reportOf("2,3")).problems;
  expect(problem).toMatchObject({ severity: "warning", code: "rotation-unfinished" });
  expect(problem?.details.at(-1)).toEqual({ command: expect.stringMatching(/rotation\.generations 3 && npm start/) });
});

test.each([undefined, "3"])("status says nothing with the generations %s", async (generations) => {
  expect(await reportOf(generations)).toEqual({ lines: [], problems: [] });
});
