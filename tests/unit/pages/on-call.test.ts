import { expect, test } from "@jest/globals";
import { globSync, readdirSync, readFileSync } from "node:fs";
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

const e2e = path.join(project, "tests/e2e");
const sources = new Map(
  globSync(["**/*.ts", "../integration/**/*.ts"], { cwd: e2e }).map((file) => [
    file,
    readFileSync(path.join(e2e, file), "utf8"),
  ]),
);

/** Whether a test file contains this call, or reaches it through the exported functions of support files. */
function isRun(file: string, call: RegExp): boolean {
  const text = sources.get(file) ?? "";
  const at = text.search(call);
  if (at < 0 || file.endsWith(".test.ts")) return at >= 0;
  const name = [...text.slice(0, at).matchAll(/^export (?:async )?(?:function|const) (\w+)/gm)].at(-1)?.[1];
  const others = [...sources.keys()].filter((other) => other !== file);
  return name !== undefined && others.some((other) => isRun(other, RegExp(`(?<!function )\\b${name}\\(`)));
}

test("a block with a test of its own is read by the file that the list names, and a test reaches that code", () => {
  const unrun = Object.entries(runbookBlocks).flatMap(([title, blocks]) =>
    blocks.flatMap((block, index) => {
      // A test names the block's number, or takes all the shell blocks of the section.
      const one = `(, "(Staging|Production)")?${index === 0 ? "(, 0)?" : `, ${index}`}`;
      const call = RegExp(`"${title}"(${one}|, "sh")\\)`);
      return "runBy" in block && !isRun(block.runBy, call) ? [`${title}, block ${index}: ${block.runBy}`] : [];
    }),
  );
  expect(unrun).toEqual([]);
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
