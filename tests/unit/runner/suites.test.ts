import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { checkout } from "../../../tools/launcher/versions.ts";
import { readPasses } from "../../runner/passes.ts";
import { minutesOf } from "../../runner/stale.ts";
import { connectorTests, policyTests, releaseGate, suites } from "../../suites.ts";

const listed = suites.flatMap(({ files }) => files);

test("every end-to-end file is in exactly one suite", () => {
  const found = readdirSync(join(checkout, "tests/e2e"), { recursive: true, encoding: "utf8" });
  const files = found.flatMap((file) => /^(.*)\.test\.ts$/.exec(file)?.[1] ?? []);
  expect(listed.toSorted()).toEqual([...files, policyTests, connectorTests].sort());
});

test("no suite has a name that selects files", () => {
  expect(suites.filter(({ name }) => listed.some((file) => file.includes(name)))).toEqual([]);
});

test("what the suites cover exists", () => {
  expect(suites.flatMap(({ covers }) => covers).filter((path) => !existsSync(join(checkout, path)))).toEqual([]);
});

test("every folder and file of the product is covered by a suite", () => {
  const covered = suites.flatMap(({ covers }) => covers);
  const uncovered = (path: string): string[] => {
    if (covered.includes(path)) return [];
    if (!statSync(join(checkout, path)).isDirectory()) return [path];
    return readdirSync(join(checkout, path)).flatMap((name) => uncovered(`${path}/${name}`));
  };
  // One of these would cover every new folder, whether a suite tests it or not.
  for (const path of ["components", "components/layer", "components/stores", "tools"])
    expect(covered).not.toContain(path);
  expect(["index.ts", "components", "policies", "template", "tools"].flatMap(uncovered)).toEqual([]);
});

test("covered paths are written as git prints them, or no change would match them", () => {
  expect(suites.flatMap(({ covers }) => covers).filter((path) => /^\.?\/|\/$/.test(path))).toEqual([]);
});

test("the gate of a release has its eleven suites, which need no variable and fit into four hours", () => {
  expect(releaseGate.filter(({ needs }) => needs === undefined)).toHaveLength(11);
  const passes = readPasses(checkout);
  expect(releaseGate.reduce((sum, suite) => sum + minutesOf(suite, passes), 0)).toBeLessThanOrEqual(240);
});
