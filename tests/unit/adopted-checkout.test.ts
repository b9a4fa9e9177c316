/**
 * A team edits the stack files of its checkout, and its pipeline runs the tests before each update. This file is among the slow
 * tests, so it never runs itself.
 */
import { spawnSync } from "node:child_process";
import { appendFileSync, globSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { unitRuns } from "../runner/unit.ts";
import { copyCheckout } from "../support/project-copy.ts";

const copy = realpathSync(mkdtempSync(path.join(tmpdir(), "adopted-")));
const inCopy = (file: string) => path.join(copy, file);
afterAll(() => rmSync(copy, { recursive: true }));

function node(...args: readonly string[]) {
  const env = { ...process.env, BANA_TEST_STACKS: "", UPDATE_GOLDEN: "" };
  return spawnSync(process.execPath, args, { cwd: copy, env, encoding: "utf8", maxBuffer: Infinity });
}

const runJest = (config: string, ...args: readonly string[]) =>
  node("node_modules/jest/bin/jest.js", "--config", config, "--runInBand", "--silent", ...args);

beforeAll(() => {
  copyCheckout(copy);
  const [, example] = /```yaml\n(config:\n.*?)```/s.exec(readFileSync(inCopy("README.md"), "utf8")) ?? [];
  if (example === undefined) throw new Error("README.md has no example of a stack file");
  writeFileSync(inCopy("Pulumi.staging.yaml"), example);
  writeFileSync(inCopy("Pulumi.qa.yaml"), `encryptionsalt: v1:a:b\n${example.replace("my-cluster", "bana-staging")}`);
  writeFileSync(inCopy("Pulumi.local.yaml"), "config:\n  bana-data-layer:cluster: { context: kind-kind }\n");
  rmSync(inCopy("Pulumi.production.yaml"));
  rmSync(inCopy("Pulumi.local-production.yaml"));
  appendFileSync(inCopy("Pulumi.yaml"), "  bana-data-layer:redis: { value: { masters: 5 } }\n");
});

test.each(unitRuns("quick"))("a read of a team's file fails among the $name", ({ config, files }) => {
  const file = path.join(path.dirname(files[0] ?? ""), "reads-stack-files.test.ts");
  const reads = [`readFileSync("Pulumi.qa.yaml")`, `promises.readFile(${JSON.stringify(inCopy("Pulumi.yaml"))})`];
  const tests = reads.map((read) => `test("reads", async () => void (await require("node:fs").${read}));`);
  writeFileSync(inCopy(file), tests.join("\n"));
  const { stderr } = runJest(config, "--runTestsByPath", file);
  rmSync(inCopy(file));
  expect(stderr).toMatch(/A test must not read .*Pulumi\.qa\.yaml[^]*A test must not read .*Pulumi\.yaml/);
  expect(stderr).toMatch(/Tests: +2 failed, 2 total/);
});

/** These use the stacks' settings through the launcher, the pages, the golden files and the policy pack. */
const withSettings = [
  "tests/unit/launcher/status.test.ts",
  "tests/unit/pages/configuration.test.ts",
  "tests/unit/golden/staging.test.ts",
  "policies/tests/own-stack-staging.test.ts",
];

/** Most tests of the pack start it in the same way, through this file, so one of them is enough. */
const startsPack = "policies/tests/engine.ts";

// Every run checks that no test reads the files itself. That check cannot see into other processes, so this test runs the files that
// start one.
test.each(unitRuns("quick"))(
  "the $name pass with a team's edits",
  ({ config, files }) => {
    const starters = globSync("{tests,policies/tests}/**/*.ts", { cwd: copy }).filter(
      (file) => file !== startsPack && readFileSync(inCopy(file), "utf8").includes('"node:child_process"'),
    );
    const related = JSON.parse(
      runJest(config, "--listTests", "--json", "--findRelatedTests", ...starters).stdout,
    ) as string[];
    const chosen = files.filter((file) => related.includes(inCopy(file)) || withSettings.includes(file));
    // Without a path, jest would run all files, including this one.
    expect(chosen).not.toEqual([]);
    const { status, stderr } = runJest(config, "--runTestsByPath", ...chosen);
    expect(status === 0 ? "" : stderr).toBe("");
  },
  1_200_000,
);

test("the step of a release names each file that differs from its copy, and can update the copies", () => {
  const names = "local-production.yaml local.yaml production.yaml qa.yaml staging.yaml yaml".split(" ");
  const { status, stderr } = node("tests/stacks/compare.ts");
  expect(stderr).toContain(names.map((name) => `Pulumi.${name}`).join(", "));
  expect(status).toBe(1);
  expect(node("tests/stacks/compare.ts", "--update").status).toBe(0);
  expect(readFileSync(inCopy("tests/stacks/Pulumi.yaml"), "utf8")).toMatch(/main: \.\.\/\.\.\/index\.ts[^]*masters: 5/);
});
