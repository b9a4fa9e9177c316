/** A query that needs too much fails alone, and the runbook's command finds it in the log. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { parseDocument } from "yaml";
import { blocksOf } from "../../support/page.ts";
import { Pair } from "../../support/servers/server.ts";
import { succeeded } from "./whole-database.ts";

const pair = new Pair(27350);
const { primary } = pair;

beforeAll(async () => {
  const stack = parseDocument(readFileSync(path.join(import.meta.dirname, "../../stacks/Pulumi.local.yaml"), "utf8"));
  const limit = stack.getIn(["config", "bana-data-layer:postgresql", "parameters", "temp_file_limit"]) as string;
  const options = ["-c", "listen_addresses=", "-c", `temp_file_limit=${limit}`];
  succeeded(primary.script("init-primary.sh", ...options));
  primary.start("start-primary.sh", ...options);
  await primary.until(() => primary.sql("select 1") === "1");
});
afterAll(async () => {
  await primary.stop();
  await pair.remove();
});

/** Runs the runbook's block on the server's log. The shell function stands for `kubectl logs`. */
function found(): string {
  const block = blocksOf("docs/on-call.md", "A query needs too much", "sh").join("");
  return execFileSync("sh", ["-c", `kubectl() { cat; }\n${block}`], { input: primary.log, encoding: "utf8" });
}

test("the shipped limit ends a sort that would fill the volume", async () => {
  const report = "select repeat('x', 1000) || n from generate_series(1, 3000000) n order by n desc offset 3000000";
  expect(primary.sql(report)).toMatch(/temporary file size exceeds "?temp_file_limit/);
  await primary.until(() => found().includes(report));
});

test("the log names the query of a killed process", async () => {
  // The program's parent is the session's process.
  const query = "copy (select) to program 'kill -KILL $PPID'";
  expect(primary.sql(query)).toContain("server closed the connection unexpectedly");
  await primary.until(() => found().includes(`Failed process was running: ${query}`));
  await primary.until(() => primary.sql("select 1") === "1");
});
