/** Which jobs GitHub's workflows start for each event. */
import { expect, test } from "@jest/globals";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { runInNewContext } from "node:vm";
import { parse } from "yaml";
import { choiceOf } from "../runner/choice.ts";

interface Job {
  readonly if?: string;
  readonly needs?: string | readonly string[];
  readonly uses?: string;
  readonly environment?: string;
  readonly outputs?: Readonly<Record<string, string>>;
  readonly steps?: readonly { readonly run?: string }[];
}

const jobsOf = (name: string) =>
  (
    parse(readFileSync(path.resolve(import.meta.dirname, `../../.github/workflows/${name}.yaml`), "utf8")) as {
      jobs: Record<string, Job>;
    }
  ).jobs;
const jobs = jobsOf("pulumi");

/**
 * The jobs that an event starts. Our conditions are also valid JavaScript, except for names with a dash. GitHub starts a job only
 * if all that it needs has passed, unless its condition asks for the run's status.
 */
function started(event_name: string, { failing = "", from = "ours", stacks = ["staging", "production"] } = {}) {
  const github = { event_name, repository: "ours", event: { pull_request: { head: { repo: { full_name: from } } } } };
  const outputs = {
    names: JSON.stringify(stacks),
    "before-production": JSON.stringify(stacks.filter((each) => each !== "production")),
  };
  const functions = { cancelled: () => false, contains: (text: string, part: string) => text.includes(part) };
  const resultOf = (name: string): string => {
    const { if: condition = "true", needs: needed = [] } = jobs[name] ?? {};
    const needs = Object.fromEntries([needed].flat().map((each) => [each, { result: resultOf(each), outputs }]));
    const mayStart =
      condition.includes("cancelled()") || Object.values(needs).every(({ result }) => result === "success");
    const expression = condition.replaceAll(/\.(\w+-\w+)/g, '["$1"]');
    if (!mayStart || !runInNewContext(expression, { github, needs, ...functions })) return "skipped";
    return name === failing ? "failure" : "success";
  };
  return Object.keys(jobs).filter((name) => name !== "stacks" && resultOf(name) !== "skipped");
}

test("a push updates the stacks only after the tests, and production only after the others", () => {
  expect(jobs["test"]?.uses).toBe("./.github/workflows/test.yaml");
  expect(started("push")).toEqual(["test", "up", "up-production"]);
  expect(started("push", { failing: "test" })).toEqual(["test"]);
  expect(started("push", { failing: "up" })).toEqual(["test", "up"]);
  expect(started("push", { stacks: ["production"] })).toEqual(["test", "up-production"]);
  expect(started("push", { stacks: ["production"], failing: "test" })).toEqual(["test"]);
  expect(jobs["up-production"]?.steps).toEqual(jobs["up"]?.steps);
});

test("every pull request is rendered without credentials, and only our own are previewed", () => {
  expect(started("pull_request")).toEqual(["render", "preview"]);
  expect(started("pull_request", { from: "fork" })).toEqual(["render"]);
  expect(JSON.stringify(jobs["render"])).toContain("npm run render");
  expect(JSON.stringify(jobs["render"])).not.toMatch(/environment|secrets/);
});

test("a schedule only detects drift, with other credentials than those of previews and updates", () => {
  expect(started("schedule")).toEqual(["drift"]);
  expect(new Set(["drift", "preview", "up"].flatMap((name) => jobs[name]?.environment ?? [])).size).toBe(3);
});

test("the parallel test jobs together run what .ci/run does, and nothing twice", () => {
  const partsOf = (runs: readonly string[]) =>
    runs
      .map((words) => choiceOf(words.split(" ").filter(Boolean)))
      .flatMap(({ tiers, suites }) => [
        ...tiers.filter((tier) => tier !== "e2e"),
        ...suites.map(({ name, files }) => `${name}: ${files.join()}`),
      ])
      .sort();
  const [runs = "[]"] = /\[.*\]/.exec(jobsOf("test")["runs"]?.outputs?.["words"] ?? "") ?? [];
  expect(partsOf(JSON.parse(runs) as string[])).toEqual(partsOf(["", "rest"]));
});

test("git accepts the checkout of another user in the container of the tests", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "bana-owner-"));
  const env = { PATH: process.env["PATH"], HOME: folder, GIT_CONFIG_SYSTEM: path.join(folder, "system") };
  const asOtherUser = { ...env, GIT_TEST_ASSUME_DIFFERENT_OWNER: "1" };
  const statusOf = (command: string) => spawnSync("sh", ["-ec", command], { cwd: folder, env: asOtherUser }).status;
  const commands = (jobsOf("test")["test"]?.steps ?? []).map(({ run = "" }) => run);
  const beforeTests = commands.slice(
    0,
    commands.findIndex((command) => command.includes("npm test")),
  );
  try {
    execFileSync("git", ["init", "--quiet"], { cwd: folder, env, stdio: "pipe" });
    expect(statusOf("git status")).toBe(128);
    for (const command of beforeTests.filter((each) => each.startsWith("git "))) expect(statusOf(command)).toBe(0);
    expect(statusOf("git status")).toBe(0);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
