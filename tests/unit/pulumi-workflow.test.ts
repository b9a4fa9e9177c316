import { expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";

interface Workflow {
  readonly jobs: Record<string, { if?: string; needs?: unknown; environment?: string; steps: unknown }>;
}

const read = (name: string) =>
  parse(readFileSync(path.resolve(import.meta.dirname, `../../.github/workflows/${name}.yaml`), "utf8")) as Workflow;
const { jobs } = read("pulumi");

test("updates wait for the tests", () => {
  expect(jobs["test"]).toMatchObject({ uses: "./.github/workflows/test.yaml" });
  expect(jobs["up"]?.needs).toContain("test");
  expect(jobs["up-production"]?.if).toContain("needs.test.result == 'success'");
});

test("git accepts the checkout of another user in the container of the tests", () => {
  expect(JSON.stringify(read("test").jobs["test"]?.steps)).toMatch(/git config .*safe\.directory.*npm test/);
});

test("production is updated after the other stacks, in the same way", () => {
  expect(jobs["up-production"]).toMatchObject({ needs: ["stacks", "test", "up"], steps: jobs["up"]?.steps });
});

test("drift detection, which reads Secrets, does not use the credentials of previews", () => {
  expect(jobs["drift"]?.environment).not.toBe(jobs["preview"]?.environment);
});
