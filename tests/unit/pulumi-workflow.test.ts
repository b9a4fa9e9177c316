import { expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";

interface Workflow {
  readonly name: string;
  readonly on: object;
  readonly jobs: Record<string, { if?: string; needs?: unknown; environment?: string; steps: unknown }>;
}

const read = (name: string) =>
  parse(readFileSync(path.resolve(import.meta.dirname, `../../.github/workflows/${name}.yaml`), "utf8")) as Workflow;
const { on, jobs } = read("pulumi");

test("updates wait for the workflow of the tests, which they know by its name", () => {
  const tests = read("test");
  expect(tests.on).toHaveProperty("push");
  expect(on).not.toHaveProperty("push");
  expect(on).toMatchObject({ workflow_run: { workflows: [tests.name] } });
  expect(jobs["stacks"]?.if).toContain("workflow_run.conclusion == 'success'");
});

test("production is updated after the other stacks, in the same way", () => {
  expect(jobs["up-production"]).toMatchObject({ needs: ["stacks", "up"], steps: jobs["up"]?.steps });
});

test("drift detection, which reads Secrets, does not use the credentials of previews", () => {
  expect(jobs["drift"]?.environment).not.toBe(jobs["preview"]?.environment);
});
