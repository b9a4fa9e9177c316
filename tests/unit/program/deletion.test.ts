import { expect, jest, test } from "@jest/globals";
import { deleteAndWait } from "../../../components/cluster/deletion.ts";
import { clusterWith } from "./cluster.ts";

const job = (uid: string) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { namespace: "shop", name: "one", uid },
});

function deleted(...left: readonly ReturnType<typeof job>[]): Promise<void> {
  const api = clusterWith(left);
  jest.spyOn(api, "delete").mockResolvedValue();
  return deleteAndWait(api, job("old"), "Background", 0);
}

test("a deletion is over when the object is gone, or another has its name", async () => {
  await expect(Promise.all([deleted(), deleted(job("new"))])).resolves.toHaveLength(2);
});

test("an object that stays ends the update", async () => {
  await expect(deleted(job("old"))).rejects.toThrow("Job one was deleted, but is still there");
});
