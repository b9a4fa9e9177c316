import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Part, Results } from "../../runner/results.ts";
import { failed, passed, type Step } from "../../runner/step.ts";

const logs = mkdtempSync(join(tmpdir(), "bana-results-"));
afterAll(() => rmSync(logs, { recursive: true }));

const part = (words: string, step: Partial<Step> = {}): Part => ({
  words: words.split(" "),
  run: (perform) => perform({ name: words, run: () => Promise.resolve(passed), ...step }),
});

async function summaryOf(parts: readonly Part[], notes?: readonly string[]) {
  const lines: string[] = [];
  const results = new Results({ logs, print: (line) => lines.push(line) });
  await results.runInTurn(parts);
  const code = results.summarize(notes);
  const summary = lines.slice(lines.findIndex((line) => line.includes(" min ")));
  return { code, lines: summary.map((line) => line.replace(/ +[\d.]+ min +/, " ")) };
}

const needsRoot = part("integration", {
  problems: [{ cause: "It needs root", fix: "Use sudo" }],
  run: () => Promise.reject(new Error("must not run")),
});

test("what the machine cannot run fails, and is named with its reason in the last lines", async () => {
  expect(await summaryOf([needsRoot, part("unit")])).toEqual({
    code: 1,
    lines: [
      "FAILED integration",
      "ok unit",
      "Did not run: integration\n- It needs root. Use sudo.",
      "Repeat what failed: npm test -- integration",
      "1 passed, 1 failed",
    ],
  });
});

test("the totals are the last line, also after notes, and are written down for the gate", async () => {
  expect(await summaryOf([part("unit")], ["A note"])).toEqual({
    code: 0,
    lines: ["ok unit", "A note", "1 passed, 0 failed"],
  });
  expect(readFileSync(join(logs, "totals"), "utf8")).toBe("1 0\n");
});

test("a run goes on after a failure, also one outside the steps, and ends with the command that repeats them", async () => {
  const parts = [
    part("e2e core", { run: () => Promise.resolve({ ...failed(), failures: ["tests/e2e/redis: keeps its keys"] }) }),
    { words: ["e2e", "install"], run: () => Promise.reject(new Error("the cluster does not stop")) },
    part("e2e migrate"),
  ];
  expect(await summaryOf(parts)).toEqual({
    code: 1,
    lines: [
      "FAILED e2e core",
      "    tests/e2e/redis: keeps its keys",
      "FAILED e2e install",
      "    e2e install",
      "ok e2e migrate",
      "Repeat what failed: npm test -- e2e core install",
      "1 passed, 2 failed",
    ],
  });
});
