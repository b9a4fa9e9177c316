/** The record of passes, in real git repositories. The suites are the real ones, but no cluster runs them. */
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { checkout } from "../../../tools/launcher/versions.ts";
import { choiceOf } from "../../runner/choice.ts";
import { type Runner, runReleaseGate, runStale } from "../../runner/from-record.ts";
import { passesFile, readPasses, writePass } from "../../runner/passes.ts";
import { Recorder } from "../../runner/recorder.ts";
import { Results } from "../../runner/results.ts";
import { fitting, staleSuites } from "../../runner/stale.ts";
import { failed, type Outcome, passed } from "../../runner/step.ts";
import { releaseGate, suites } from "../../suites.ts";

const folder = mkdtempSync(join(tmpdir(), "bana-record-"));
afterAll(() => rmSync(folder, { recursive: true }));

let root: string;
let first: string;
let printed: string[];
let ran: string[];

function git(...args: readonly string[]): string {
  const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
  const env = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" };
  return execFileSync("git", [...identity, ...args], { cwd: root, env, encoding: "utf8", stdio: "pipe" }).trim();
}

function write(file: string, text = "changed"): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

function commit(): string {
  git("add", "--all");
  git("commit", "--message=Change");
  return git("rev-parse", "HEAD");
}

const source = "components/ownership/owner.ts";

beforeEach(() => {
  [root, printed, ran] = [mkdtempSync(join(folder, "clone-")), [], []];
  git("init", "--initial-branch=main");
  write("package.json", '{ "version": "1.0.0" }');
  write(passesFile, "# A comment\n");
  write(source, "original");
  // An old time makes every later write visible, however coarse the clock is.
  utimesSync(join(root, source), 1, 1);
  cpSync(join(checkout, "tests/suites/.gitattributes"), join(root, "tests/suites/.gitattributes"));
  first = commit();
});

type Behaviour = (suite: string) => Outcome;

function runner(behaviour: Behaviour = () => passed, env = {}): Runner {
  const print = (line: string) => void printed.push(line);
  return {
    root,
    print,
    recorder: new Recorder({ root, env, print }),
    results: new Results({ logs: folder, print }),
    runOf:
      ({ name }) =>
      async (perform) => {
        ran.push(name);
        await perform({ name, run: () => Promise.resolve(behaviour(name)) });
        await perform({ name: "cleanup", run: () => Promise.resolve(passed) });
      },
  };
}

/** Runs `npm test -- e2e WORD`, and returns the recorded passes. */
async function run(word: string, { recorder, results, runOf } = runner(), options = {}) {
  for (const suite of choiceOf(["e2e", word]).suites)
    await results.runInTurn([{ words: [word], run: recorder.recording(suite, options, runOf(suite)) }]);
  return [...readPasses(root).values()];
}

const during =
  (action: () => unknown): Behaviour =>
  () => {
    action();
    return passed;
  };

const record = (suite: string, day: number, at = first, minutes = 10) =>
  writePass(root, { suite, commit: at, date: `2027-01-0${day}T00:00:00Z`, minutes });

const named = (...names: string[]) => suites.filter(({ name }) => names.includes(name));

describe("a pass", () => {
  test("is recorded with its commit, date and duration, even if the record itself is modified", async () => {
    await run("core");
    const pass = {
      commit: first,
      date: expect.stringMatching(/^20.*Z$/) as unknown,
      minutes: expect.any(Number) as unknown,
    };
    expect(await run("migrate")).toEqual(["core", "migrate"].map((suite) => ({ suite, ...pass })));
  });

  test("is recorded for the commit of its start if only the record is committed meanwhile", async () => {
    record("core", 1);
    expect(await run("migrate", runner(during(commit)))).toMatchObject([{}, { suite: "migrate", commit: first }]);
  });

  test.each<[string, () => Promise<unknown>]>([
    [
      "after a failed step",
      () =>
        run(
          "core",
          runner(() => failed()),
        ),
    ],
    ["for some of a suite's files", () => run("hand-made")],
    ["for some of its tests", () => run("core", runner(), { only: "Redis" })],
    ["on a kept cluster", () => run("core", runner(), { keep: true })],
    ["in CI", () => run("core", runner(undefined, { CI: "true" }))],
    ["for another upgrade", () => run("migrate", runner(undefined, { BANA_UPGRADE_FROM: "b6976ecb" }))],
    ["if a file changes during the run", () => run("core", runner(during(() => write(source))))],
    ["if a file is added during the run", () => run("core", runner(during(() => write("new.ts"))))],
    ["if a commit is made during the run", () => run("core", runner(during(() => [write("new.ts"), commit()])))],
    ["if a change is undone", () => run("core", runner(during(() => [write(source), write(source, "original")])))],
  ])("is not recorded %s", async (_, scenario) => {
    expect(await scenario()).toEqual([]);
    expect(ran).toHaveLength(1);
  });

  test("is not recorded if the run began with an uncommitted file, even if that is gone at the end", async () => {
    write("new.ts");
    expect(await run("core", runner(during(() => rmSync(join(root, "new.ts")))))).toEqual([]);
    expect(printed).toContain("core will not be recorded, because the checkout has uncommitted changes (new.ts).");
  });

  test("is not recorded outside a clone, where the suite still runs", async () => {
    rmSync(join(root, ".git"), { recursive: true });
    expect(await run("core")).toEqual([]);
    expect(ran).toEqual(["core"]);
  });
});

test("the passes of two clones merge without a conflict, and the newest of each suite counts", () => {
  git("switch", "--create", "other");
  record("core", 2);
  record("install", 1);
  commit();
  git("switch", "main");
  record("core", 1);
  record("install", 3);
  record("migrate", 4);
  commit();
  git("merge", "--no-edit", "other");
  const days = [...readPasses(root).values()].map(({ suite, date }) => `${suite} ${date.slice(8, 10)}`);
  expect(days).toEqual(["core 02", "install 03", "migrate 04"]);
});

test("a damaged line is named", () => {
  appendFileSync(join(root, passesFile), "core yesterday\n");
  expect(() => readPasses(root)).toThrow("Delete it: core yesterday");
});

describe("stale suites", () => {
  test("are listed with the unknown ones first, and then by the date of their last pass", () => {
    record("core", 1);
    record("migrate", 3);
    record("production-takeover", 2);
    record("local-major", 4);
    record("policy-pack", 5, "a".repeat(40));
    // This name only begins like the folder components/settings, which core covers.
    git("mv", source, "components/settings.ts");
    commit();
    write("tests/e2e/move-postgresql.test.ts");
    const chosen = named("core", "migrate", "production-takeover", "local-major", "policy-pack", "production-tls");
    expect(staleSuites(root, chosen).map(({ suite, reason }) => `${suite.name}: ${reason}`)).toEqual([
      "policy-pack: Git lacks the commit aaaaaaaa; use a clone with all history",
      "production-tls: no pass is recorded",
      `production-takeover: ${source} changed`,
      `migrate: ${source} changed`,
      "local-major: tests/e2e/move-postgresql.test.ts changed",
    ]);
  });

  test("include those whose stack file has changed", () => {
    record("migrate", 1);
    record("production-tls", 1);
    write("tests/stacks/Pulumi.local-production.yaml");
    const stale = staleSuites(root, named("migrate", "production-tls"));
    expect(stale.map(({ suite }) => suite.name)).toEqual(["production-tls"]);
  });

  test("start only if they fit into the time that the earlier ones have left", () => {
    const rows = named("core", "install", "migrate").map((suite, index) => ({ suite, minutes: 30 - 10 * index }));
    let left = 55;
    for (const { name } of fitting(rows, () => left)) {
      ran.push(name);
      left -= 40;
    }
    expect(ran).toEqual(["core", "migrate"]);
  });

  test("run only if minutes are given, and are measured by their recorded duration", async () => {
    record("migrate", 1, first, 2);
    write(source);
    commit();
    expect(await runStale(runner())).toBe(0);
    await expect(runStale(runner(), 1)).rejects.toThrow("Use at least --minutes 2");
    expect(ran).toEqual([]);
    expect(await runStale(runner(), 2)).toBe(0);
    expect(ran).toEqual(["migrate"]);
    expect(staleSuites(root, named("migrate"))).toEqual([]);
  });
});

describe("the gate of a release", () => {
  const all = releaseGate.map(({ name }) => name);

  async function gate(behaviour?: Behaviour) {
    ran = [];
    return { code: await runReleaseGate(runner(behaviour)), ran };
  }

  test("resumes with what has not passed, repeats what a fix concerns, and starts again for a new version", async () => {
    expect(await gate((name) => (name === "policy-pack" ? failed() : passed))).toEqual({ code: 1, ran: all });
    expect(printed).toContain("Repeat what failed: npm test -- release");
    expect(await gate()).toEqual({ code: 0, ran: ["policy-pack"] });
    expect(await gate()).toEqual({ code: 0, ran: [] });
    write(source);
    commit();
    expect(await gate()).toEqual({ code: 0, ran: ["migrate"] });
    write("package.json", '{ "version": "1.1.0" }');
    commit();
    expect(await gate(() => failed())).toEqual({ code: 1, ran: all });
  });

  test("fails and starts no further suite once the checkout changes, and refuses uncommitted changes", async () => {
    expect(await gate(during(() => write(source)))).toEqual({ code: 1, ran: ["core"] });
    await expect(gate()).rejects.toThrow(`uncommitted changes (${source})`);
  });
});
