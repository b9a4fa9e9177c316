import { tmpdir } from "node:os";
import { type Part, Results } from "../../runner/results.ts";
import { failed, passed, type Step } from "../../runner/step.ts";

const part = (words: string, step: Partial<Step> = {}): Part => ({
  words: words.split(" "),
  run: (perform) => perform({ name: words, run: () => Promise.resolve(passed), ...step }),
});

async function summaryOf(parts: readonly Part[], { strict }: { readonly strict: boolean }) {
  const lines: string[] = [];
  const results = new Results({ logs: tmpdir(), strict, print: (line) => lines.push(line) });
  await results.runInTurn(parts);
  const code = results.summarize();
  const summary = lines.slice(lines.findIndex((line) => line.includes(" min ")));
  return { code, lines: summary.map((line) => line.replace(/ +[\d.]+ min +/, " ")) };
}

const needsRoot = part("integration", {
  problems: [{ cause: "It needs root", fix: "Use sudo" }],
  run: () => Promise.reject(new Error("must not run")),
});

test("what the machine cannot run is named with its reason in the last lines, and fails nothing", async () => {
  expect(await summaryOf([needsRoot, part("unit")], { strict: false })).toEqual({
    code: 0,
    lines: [
      "not run integration",
      "ok unit",
      "Did not run: integration\n- It needs root. Use sudo.",
      "1 passed, 0 failed, 1 skipped",
    ],
  });
});

test("in a strict run it fails", async () => {
  const { code, lines } = await summaryOf([needsRoot, part("unit")], { strict: true });
  expect(lines).toEqual(
    expect.arrayContaining(["Did not run: integration\n- It needs root. Use sudo.", "1 passed, 1 failed"]),
  );
  expect(code).toBe(1);
});

test("a run goes on after a failure, also one outside the steps, and ends with the command that repeats them", async () => {
  const parts = [
    part("e2e core", { run: () => Promise.resolve({ ...failed(), failures: ["tests/e2e/redis: keeps its keys"] }) }),
    { words: ["e2e", "install"], run: () => Promise.reject(new Error("the cluster does not stop")) },
    part("e2e migrate"),
  ];
  expect(await summaryOf(parts, { strict: false })).toEqual({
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
