import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { runJest } from "../../runner/jest.ts";
import type { Outcome } from "../../runner/step.ts";

const checkout = resolve(__dirname, "..", "..", "..");
let project: string;

beforeEach(() => {
  project = realpathSync(mkdtempSync(join(tmpdir(), "runner-")));
  mkdirSync(join(project, "tests"));
  symlinkSync(join(checkout, "node_modules"), join(project, "node_modules"));
  writeFileSync(join(project, "jest.config.cjs"), "module.exports = { testMatch: ['<rootDir>/tests/*.test.cjs'] };");
});
afterEach(() => rmSync(project, { recursive: true }));

const runIn = async (files: Record<string, string>, only?: string): Promise<Outcome> => {
  for (const [name, content] of Object.entries(files)) writeFileSync(join(project, "tests", name), content);
  return runJest({ cwd: project, config: "jest.config.cjs", log: join(project, "log"), ...(only && { only }) });
};

test("counts passed and failed tests, and shows failures", async () => {
  const outcome = await runIn({
    "mixed.test.cjs": "test('good', () => {}); test('bad', () => { throw new Error('the reason'); });",
  });
  expect(outcome).toMatchObject({ passed: 1, failed: 1, skipped: 0, files: [{ name: "tests/mixed" }] });
  expect(outcome.shown.join("\n")).toContain("the reason");
  expect(outcome.failures).toEqual(["tests/mixed: bad"]);
});

test("fails for a test that is skipped, unless it needs BANA_CRDS, and names both", async () => {
  const outcome = await runIn({
    "skipped.test.cjs":
      "test('good', () => {}); describe('later', () => test.skip('on', () => {})); test.skip('topics (BANA_CRDS)', () => {});",
  });
  expect(outcome).toMatchObject({ passed: 1, failed: 1, skipped: 1 });
  expect(outcome.shown).toEqual([
    "skipped, which only tests that need BANA_CRDS may be: later on",
    "skipped: topics (BANA_CRDS)",
  ]);
});

describe("with a text", () => {
  const files = {
    "one.test.cjs":
      "test('loses (no) row', () => {}); test('loses o row', () => { throw new Error('must not run'); });",
  };

  test("runs only the tests that have it in their names", async () => {
    expect(await runIn(files, "(no) row")).toMatchObject({ passed: 1, failed: 0, skipped: 0, shown: [] });
  });

  test("runs nothing in a file without it", async () => {
    expect(await runIn(files, "another")).toMatchObject({ passed: 0, failed: 0, skipped: 0 });
  });
});

test("counts a file that fails to load as a failure", async () => {
  const outcome = await runIn({
    "good.test.cjs": "test('good', () => {});",
    "broken.test.cjs": "this is not JavaScript",
  });
  expect(outcome).toMatchObject({ passed: 1, failed: 1, failures: ["tests/broken"] });
});

test("fails if there are no tests", async () => {
  expect(await runIn({})).toMatchObject({ passed: 0, failed: 1 });
});
