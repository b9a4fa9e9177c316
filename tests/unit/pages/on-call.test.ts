import { expect, test } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { searchWorkers } from "../../../components/search/endpoint.ts";
import { workers } from "../../../components/search/pods.ts";

const project = path.resolve(import.meta.dirname, "../../..");

test("the commands in docs/on-call.md name Services, Deployments and scripts of staging or production", () => {
  const page = readFileSync(path.join(project, "docs/on-call.md"), "utf8");
  const planned = ["staging", "production"]
    .map((stack) => path.join(project, "tests/golden", stack))
    .flatMap((folder) => readdirSync(folder).map((file) => readFileSync(path.join(folder, file), "utf8")))
    // Neither has search: tests/e2e/search.test.ts runs its commands.
    .concat(`Deployment ${searchWorkers.namespace}/${workers}`)
    .join("\n");
  const kinds: Readonly<Record<string, string>> = { service: "Service", deployment: "Deployment" };
  const objects = [...page.matchAll(/--namespace (\S+) (service|deployment)\/([a-z-]+)/g)].map(
    ([, namespace = "", kind = "", name = ""]) => `${kinds[kind] ?? ""} ${namespace}/${name}`,
  );
  const scripts = [...page.matchAll(/(?:sh|'\.) \/\S*\/([a-z-]+\.sh)/g)].map(([, name = ""]) => `${name}:`);
  expect(objects.length).toBeGreaterThan(10);
  expect(scripts.length).toBeGreaterThan(5);
  expect([...new Set([...objects, ...scripts])].filter((name) => !planned.includes(name))).toEqual([]);
});
