import { expect, test } from "@jest/globals";
import * as fc from "fast-check";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { isProblemCode, levels, problemKinds } from "../../../components/contract/problems/index.ts";
import { quotedIfAmbiguous } from "../../../components/contract/problems/quotation.ts";
import { alertNames } from "../../../components/settings/alert-names.ts";
import { askWorker } from "../../../tools/launcher/commands/search.ts";
import { detailsOf, partsOf, problemFrom } from "../../../tools/launcher/status/messages.ts";
import { firingAlerts } from "../../../tools/launcher/status/prometheus.ts";
import { exitCodeOf, failure, notice, warning, type Problem } from "../../../tools/launcher/status/report.ts";
import { searchReport } from "../../../tools/launcher/status/search-report.ts";
import { jsonSummary, summary } from "../../../tools/launcher/status/summary.ts";

const adapt = (command: string) => command.replace("kubectl", "kubectl --context a");
const fallback = "capture-needs-repair";
const problem = (line: string) => problemFrom(line, { subject: "Debezium", fallback, adapt });

test("each code that a check prints is declared", () => {
  const files = globSync(path.join(__dirname, "../../../components/stores/**/*.{ts,sh,sql,awk}"));
  const stated = new RegExp(`(?<=(?:${levels.join("|")}): \\[)[a-z0-9-]+(?=\\])`, "g");
  const codes = files.flatMap((file) => readFileSync(file, "utf8").match(stated) ?? []);
  expect(codes.filter((code) => !isProblemCode(code))).toEqual([]);
});

test("each alert belongs to exactly one kind, whose section is in the runbook", () => {
  const kinds = Object.values(problemKinds).filter(({ alert }) => alert !== undefined);
  expect(kinds.map(({ alert }) => alert).sort()).toEqual([...alertNames].sort());
  expect(kinds.filter(({ link }) => !link.startsWith("docs/on-call.md#"))).toEqual([]);
});

test("the stated code and level count, whatever the wording", () => {
  expect(problem("warning: [redis-memory] no node leads")).toEqual(
    warning("redis-memory", ["Debezium: no node leads"]),
  );
  expect(problem("in progress: [snapshot-unfinished] wait").severity).toBe("in progress");
});

test.each(["of-a-later-release", "constructor"])("the unknown code %s keeps its level and its message", (code) => {
  expect(problem(`warning: [${code}] no node leads`)).toEqual(warning(fallback, ["Debezium: no node leads"]));
});

test.each([
  [
    "See why: `kubectl logs a.b`. If it hangs: `kubectl delete pod a`",
    ["See why:", { command: "kubectl logs a.b" }, "If it hangs:", { command: "kubectl delete pod a" }],
  ],
  [
    "Run `kubectl delete job a`, then `pulumi up` again",
    ["Run", { command: "kubectl delete job a" }, "then", { command: "pulumi up" }, "again"],
  ],
  [
    "It's paused: `kubectl exec a -- sh -c '. b; c `d`'`; it's late",
    ["It's paused:", { command: "kubectl exec a -- sh -c '. b; c `d`'" }, "it's late"],
  ],
  ['Fix it: `alter table "a`. b" set logged`', ["Fix it:", { command: 'alter table "a`. b" set logged' }]],
  ["It has no line under `changes`: kubectl is fine", ["It has no line under `changes`: kubectl is fine"]],
  ['It was shortened: `alter table "a`...', ['It was shortened: `alter table "a`...']],
])("commands are separated from the text: %s", (message, details) => {
  expect(detailsOf(message)).toEqual(details);
});

test("a line without a code is shown whole, as a failure", () => {
  expect(problem("something new")).toEqual(failure(fallback, ["Debezium: something new"]));
});

test("the checks put each of their commands in backticks", () => {
  const files = globSync(path.join(__dirname, "../../../components/stores/**/*.{sh,sql,awk}"));
  const unmarked = files
    .map((file) => readFileSync(file, "utf8"))
    .filter((text) => /(failure|warning):? |debezium\./.test(text) && !text.includes("caught-up|dispensable"))
    .flatMap(
      (text) =>
        text.match(
          /^(?!\s*(#|--)).*(: |["'])kubectl (annotate|delete|describe|exec|get|logs|patch)\b(?!.*\/scripts"$).*/gm,
        ) ?? [],
    );
  expect(unmarked).toEqual([]);
});

test.each([
  "failure: [connector-failed] bad value: `kubectl delete pod a`",
  'failure: [check-failed] database "a": `kubectl delete pod a`. "b" does not exist',
  'failure: [capture-delayed] the shortened name "a: `kubectl delete pod a`...',
])("users' text is never presented as a command: %s", (line) => {
  expect(problem(line).details).toEqual([`Debezium: ${partsOf(line).message}`]);
});

test("quoted errors neither add a command nor hide one", async () => {
  const pieces = ['"', "'", "`", ". ", "kubectl get secrets", "pulumi ", "alter table a", "b"];
  const errors = fc.array(fc.constantFrom(...pieces)).map((parts) => parts.join(""));
  const hasOnlyOurCommand = (error: string) => {
    const details = detailsOf(`it failed: ${quotedIfAmbiguous(error)}. See: \`kubectl logs a\``);
    expect(details.filter((detail) => typeof detail !== "string")).toEqual([{ command: "kubectl logs a" }]);
  };
  await fc.assert(fc.property(errors, hasOnlyOurCommand), { seed: 1, numRuns: 500 });
});

test("the name of a consumer group in an alert is no command", async () => {
  const annotations = {
    summary: "Consumer group a: `kubectl get secrets`. b is behind",
    description: "First: kubectl logs a",
  };
  const answer = JSON.stringify({ data: { alerts: [{ state: "firing", labels: {}, annotations }] } });
  const kubectl = { program: process.execPath, cluster: ["--print", JSON.stringify(answer), "--"], env: {} };
  const { problems } = await firingAlerts(kubectl, []);
  expect(problems[0]?.details).toEqual([annotations.summary, "First:", { command: "kubectl logs a" }]);
});

const mild = [notice("copies-outdated", ["a\u001b[2J"], "Old"), warning("volume-can-fill", ["b"], "Risky")];
const broken = failure("drift", ["c. Fix:", { command: "kubectl get" }], "Broken");
const snapshot = problem("in progress: [snapshot-unfinished] rows are being sent");

test("failures come first, and the verdict is last", () => {
  expect(summary([...mild, broken])).toBe(`
FAILURE  Broken
         c. Fix:
           kubectl get
         Runbook: docs/operations.md#drift

Warning  Risky
         b
         Runbook: docs/on-call.md#a-full-volume

notice   Old
         a\\u001b[2J
         Runbook: docs/on-call.md#copies-are-out-of-date

The data layer is NOT healthy: 1 failure, 1 warning, 1 notice.`);
  expect(summary(mild)).toMatch(/\nThe data layer is healthy: 1 warning, 1 notice\.$/);
  expect(summary([])).toBe("\nThe data layer is healthy.");
});

test("a running snapshot exits with 1, and the verdict asks for no action only if nothing else is reported", () => {
  expect(summary([snapshot, ...mild])).toMatch(/is still working: 1 in progress, 1 warning, 1 notice\.$/);
  expect(summary([snapshot])).toMatch(/^\nIn progress +A snapshot .*no action is needed: 1 in progress\.$/s);
  expect([exitCodeOf([snapshot]), exitCodeOf(mild)]).toEqual([1, 0]);
  expect(summary([snapshot, broken])).toMatch(/NOT healthy: 1 failure, 1 in progress\.$/);
});

test.each([
  ["volume-full", "pods-not-ready"],
  ["lock-queue", "pooler-not-serving"],
  ["transaction-ids", "capture-delayed"],
] as const)("the cause %s is listed before its effect %s", (cause, effect) => {
  const problems = [failure(effect, ["effect"]), failure(cause, ["cause"])];
  expect(summary(problems)).toMatch(/cause.*effect/s);
});

test("scripts get the verdict, and each problem with its code and commands", () => {
  const parsed = (problems: readonly Problem[]) => JSON.parse(jsonSummary(problems)) as { verdict: string };
  expect(parsed([broken])).toEqual({
    verdict: "unhealthy",
    problems: [
      {
        code: "drift",
        level: "failure",
        headline: "Broken",
        message: "c. Fix:\nkubectl get",
        commands: ["kubectl get"],
        runbook: "docs/operations.md#drift",
      },
    ],
  });
  expect([[], mild, [snapshot]].map((problems) => parsed(problems).verdict)).toEqual([
    "healthy",
    "healthy",
    "in progress",
  ]);
});

test("only a terminal gets wrapped text, and commands stay on one line", () => {
  const [text, command] = [`${"word ".repeat(50)}end`, `kubectl${" argument".repeat(30)}`];
  const problems = [failure("drift", [text, { command }])];
  expect(summary(problems)).toContain(text);
  const wrapped = stripVTControlCharacters(summary(problems, 60));
  expect(
    wrapped
      .split("\n")
      .filter(({ length }) => length > 60)
      .map((line) => line.trim()),
  ).toEqual([command]);
  expect(wrapped.replace(/\s+/g, " ")).toContain(text);
});

const note = "\n  notice: [search-documents-repaired] the last comparison repaired 1 document";
test.each([
  [`ready      a: 1 document${note}`, true, ["notice a: the last comparison repaired 1 document"]],
  ["ready      a: 1 document\nfailing    b: not built yet", false, ["failure b: not built yet"]],
  [
    `failing    a: 1 document\n  failure: [search-not-current] two\nlines${note}`,
    false,
    ["failure a: two\nlines", expect.stringMatching(/^notice/)],
  ],
  ["failing    no worker answers: timeout", false, ["failure no worker answers: timeout"]],
  ["ready      a: 1 document", false, ["failure search: the worker's answer is incomplete"]],
])("search fails exactly when its worker says so: %j, %s", (text, isWell, expected) => {
  const { problems } = searchReport({ text, isWell }, adapt);
  expect(problems.map(({ severity, details }) => `${severity} ${details[0] as string}`)).toEqual(expected);
});

test.each([
  ["kill -KILL $$", "no answer in 30 s"],
  ["exit 3", "exit code 3"],
])("the report says why no search worker answers if kubectl ends silently by `%s`", async (script, reason) => {
  const kubectl = { program: "sh", cluster: ["-c", script], env: process.env };
  expect(await askWorker(kubectl)).toEqual({ text: `failing    no worker answers: ${reason}`, isWell: false });
});
