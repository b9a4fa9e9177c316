import { expect, jest, test } from "@jest/globals";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { log } from "../../../../components/contract/messages.ts";
import { writeTo } from "../../../../components/kubernetes/update/writes.ts";
import { clusterAnswering, clusterWith } from "../../../support/mock-cluster.ts";

const logged = jest.spyOn(log, "info").mockResolvedValue();

const job = (uid: string) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { namespace: "shop", name: "one", uid },
});

function deleted(...left: readonly ReturnType<typeof job>[]): Promise<void> {
  const api = clusterWith(left);
  jest.spyOn(api, "delete").mockResolvedValue();
  return writeTo(api, "to run it again").delete(job("old"), "Background", 0);
}

test("a deletion is over when the object is gone, or another has its name", async () => {
  await expect(Promise.all([deleted(), deleted(job("new"))])).resolves.toHaveLength(2);
});

test("an object that stays ends the update", async () => {
  await expect(deleted(job("old"))).rejects.toThrow("Job shop/one was deleted, but is still there");
});

test("the deletion of a pod is logged, and spares a new pod of the same name", async () => {
  const sent: unknown[] = [];
  const resources = [{ name: "pods", kind: "Pod", namespaced: true }];
  const api = clusterAnswering((_, request) => {
    if (request) sent.push(request.content);
    return Promise.resolve({ status: request ? 409 : 200, body: JSON.stringify({ resources }) });
  });
  await writeTo(api, "to restart it").deletePods([{ metadata: job("old").metadata }]);
  expect(sent).toMatchObject([{ preconditions: { uid: "old" } }]);
  expect(logged).toHaveBeenLastCalledWith("deleting Pod shop/one to restart it");
});

const project = path.resolve(import.meta.dirname, "../../../..");
const read = (file: string) => readFileSync(path.join(project, file), "utf8");
const sources = globSync("components/**/*.ts", { cwd: project });

test("only one file writes past the provider", () => {
  const writes = /\b(api|cluster)\s*\.(create|patch|delete)\((?!.*dryRun)/;
  expect(sources.filter((file) => writes.test(read(file)))).toEqual(["components/kubernetes/update/writes.ts"]);
});

test("docs/architecture.md lists each write", () => {
  const purposes = sources.flatMap((file) => read(file).match(/(?<=writeTo\(\s*api,\s*")[^"]+/g) ?? []);
  expect(purposes.length).toBeGreaterThan(10);
  expect(purposes.filter((purpose) => !read("docs/architecture.md").includes(purpose))).toEqual([]);
});
