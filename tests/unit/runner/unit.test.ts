import { execFileSync } from "node:child_process";
import { relative } from "node:path";
import { checkout } from "../../../tools/launcher/versions.ts";
import { slowFiles, unitRuns } from "../../runner/unit.ts";

test.each([
  ["tests/jest.config.mjs", "tests/unit/"],
  ["policies/jest.config.mjs", "policies/tests/"],
])("each unit test that jest finds with %s is in exactly one half", (config, folder) => {
  const args = ["node_modules/jest/bin/jest.js", "--config", config, "--listTests", "--json", folder];
  const found = JSON.parse(execFileSync(process.execPath, args, { cwd: checkout, encoding: "utf8" })) as string[];
  const halves = [...unitRuns("quick"), ...unitRuns("slow")].filter((run) => run.config === config);
  // Without files, jest would run all that it finds.
  expect(halves.map(({ files }) => files.length > 0)).toEqual([true, true]);
  expect(halves.flatMap(({ files }) => files).sort()).toEqual(found.map((file) => relative(checkout, file)).sort());
});

test("the slow files exist, and the golden tests are not among them", () => {
  expect(
    unitRuns("slow")
      .flatMap(({ files }) => files)
      .sort(),
  ).toEqual(slowFiles.toSorted());
  expect(slowFiles.filter((file) => file.includes("/golden/"))).toEqual([]);
});
