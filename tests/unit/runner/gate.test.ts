/** `.ci/run`, with an `npm` that ends in the way that each test describes. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkout } from "../../../tools/launcher/versions.ts";

const folder = mkdtempSync(join(tmpdir(), "bana-gate-"));
afterAll(() => rmSync(folder, { recursive: true }));

function gate(plain: string, rest: string) {
  cpSync(join(checkout, ".ci"), join(folder, ".ci"), { recursive: true });
  mkdirSync(join(folder, ".state/test"), { recursive: true });
  const npm = `#!/bin/sh\necho "CI=$CI npm $*"\nif [ $# = 1 ]; then ${plain}; else ${rest}; fi\n`;
  writeFileSync(join(folder, "npm"), npm, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"]}` };
  const { status, stdout } = spawnSync(join(folder, ".ci/run"), { env, encoding: "utf8" });
  return { status, calls: stdout.match(/^CI=.*/gm), lastLine: stdout.split("\n").at(-2) };
}

const ends = (totals: string, code: number) => `echo ${totals} >.state/test/totals; exit ${code}`;

test.each([
  ["both runs pass", ends("30 0", 0), ends("12 0", 0), 0, "42 passed, 0 failed"],
  ["the first run fails", ends("30 2", 1), ends("12 0", 0), 1, "42 passed, 2 failed"],
  ["both runs fail", ends("30 2", 1), ends("12 3", 1), 1, "42 passed, 5 failed"],
  ["the first run crashes", "exit 1", ends("12 0", 0), 1, "12 passed, 1 failed"],
  ["the second run exits with 0 before its end", ends("30 0", 0), "exit 0", 1, "30 passed, 1 failed"],
  ["a run crashes after its summary", ends("30 0", 0), ends("12 0", 137), 1, "42 passed, 1 failed"],
])("the gate counts both runs when %s", (_, plain, rest, status, lastLine) => {
  expect(gate(plain, rest)).toEqual({ status, lastLine, calls: ["CI=true npm test", "CI=true npm test -- rest"] });
});

test("a signal reaches the current run, which may finish its cleanup, and no further run starts", () => {
  const interrupted = `trap '${ends("7 1", 1)}' TERM; kill $PPID; while :; do :; done`;
  expect(gate(interrupted, ends("12 0", 0))).toEqual({
    status: 1,
    lastLine: "7 passed, 1 failed",
    calls: ["CI=true npm test"],
  });
});
