import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { checkout } from "../../../tools/launcher/versions.ts";
import { policyTests, suites } from "../../suites.ts";

const listed = suites.flatMap(({ files }) => files);

test("every end-to-end file is in exactly one suite", () => {
  const found = readdirSync(join(checkout, "tests/e2e"), { recursive: true, encoding: "utf8" });
  const files = found.flatMap((file) => /^(.*)\.test\.ts$/.exec(file)?.[1] ?? []);
  expect(listed.toSorted()).toEqual([...files, policyTests].sort());
});

test("no suite has a name that selects files", () => {
  expect(suites.filter(({ name }) => listed.some((file) => file.includes(name)))).toEqual([]);
});

test("what the suites cover exists", () => {
  expect(suites.flatMap(({ covers }) => covers).filter((path) => !existsSync(join(checkout, path)))).toEqual([]);
});

test("each file of the program is covered by name or by its own folder", () => {
  const covered = suites.flatMap(({ covers }) => covers.map((path) => join(checkout, path, "/")));
  const files = readdirSync(join(checkout, "components"), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  expect(covered).not.toContain(join(checkout, "components/"));
  expect(files.filter((file) => !covered.some((path) => `${file}/`.startsWith(path)))).toEqual([]);
});
