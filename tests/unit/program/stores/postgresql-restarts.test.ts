import { expect, test } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { checksumFor } from "../../../../components/stores/postgresql/statefulset/restarts.ts";

const folder = path.resolve(import.meta.dirname, "../../../../components/stores/postgresql/statefulset");
const files = Object.fromEntries(
  readdirSync(folder)
    .filter((name) => /\.(sh|sql|conf)$/.test(name))
    .map((name) => [name, readFileSync(path.join(folder, name), "utf8")]),
);

test.each([
  ["common.sh", ["primary", "replica"]],
  ["bootstrap.sql", ["primary"]],
  ["start-replica.sh", ["replica"]],
  ["promote.sh", []],
  ["check.sh", []],
])("a change of %s restarts %j", (name, restarted) => {
  const changed = { ...files, [name]: `${files[name] ?? ""}\ntrue` };
  const roles = ["primary", "replica"] as const;
  expect(roles.filter((role) => checksumFor(role, changed) !== checksumFor(role, files))).toEqual(restarted);
});
