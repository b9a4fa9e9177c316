import { expect, test } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { searchWorkers } from "../../../components/stores/search/endpoint.ts";
import { workers } from "../../../components/stores/search/pods.ts";
import { runbookBlocks } from "../../support/runbook-blocks.ts";

const project = path.resolve(import.meta.dirname, "../../..");

const page = readFileSync(path.join(project, "docs/on-call.md"), "utf8");

test("each command block of docs/on-call.md has an end-to-end test, or a reason why not", () => {
  const sections = page.split(/^## /m).map((text) => [text.split("\n")[0], text.split("```sh").length - 1] as const);
  const listed = Object.entries(runbookBlocks).map(([title, blocks]) => [title, blocks.length]);
  expect(listed).toEqual(sections.filter(([, blocks]) => blocks > 0));
});

test("its commands name Services, Deployments and scripts of staging or production", () => {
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
