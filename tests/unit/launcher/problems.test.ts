import { expect, test } from "@jest/globals";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { generalKind, kinds } from "../../../tools/launcher/status/headlines.ts";
import { detailsOf, problemFrom } from "../../../tools/launcher/status/messages.ts";
import { failure, notice, warning } from "../../../tools/launcher/status/report.ts";
import { searchReport } from "../../../tools/launcher/status/search-report.ts";
import { summary } from "../../../tools/launcher/status/summary.ts";

const adapt = (command: string) => command.replace("kubectl", "kubectl --context a");
const fallback = generalKind({ name: "debezium", protocol: "http" });
const problem = (line: string) => problemFrom(line, { subject: "Debezium", fallback, adapt });

test("each phrase that selects a headline is in the source of a message", () => {
  const files = globSync(path.join(__dirname, "../../../{components,tools/launcher/status}/**/*.{ts,sh,sql,awk}"));
  const sources = files.filter((file) => !file.endsWith("headlines.ts")).map((file) => readFileSync(file, "utf8"));
  const code = sources.join("\n").replace(/^\s*(#|--|\/\/|\/?\*).*/gm, "");
  expect(kinds.flatMap(({ phrases }) => phrases).filter((phrase) => !code.includes(phrase))).toEqual([]);
});

test.each([
  [
    "See why: kubectl logs a.b. If it hangs: kubectl delete pod a",
    ["See why:", { command: "kubectl logs a.b" }, "If it hangs:", { command: "kubectl delete pod a" }],
  ],
  [
    "Run: kubectl delete job a, then pulumi up",
    ["Run:", { command: "kubectl delete job a" }, "then", { command: "pulumi up" }],
  ],
  [
    `It's paused: kubectl exec a -- sh -c '. b; c "d"'; it's late`,
    ["It's paused:", { command: `kubectl exec a -- sh -c '. b; c "d"'` }, "it's late"],
  ],
  ['Fix it: alter table "a. b" set logged', ["Fix it:", { command: 'alter table "a. b" set logged' }]],
])("commands are separated from the text: %s", (message, details) => {
  expect(detailsOf(message)).toEqual(details);
});

test("a message of 0.6.0 gets its headline, and an unknown message is shown whole", () => {
  const text =
    "change data capture has got sale.lines: rows from before are in no event. When no update runs, send them:";
  const command = "kubectl exec a -- psql --command 'call debezium.send_added_tables()'";
  expect(problem(`${text} ${command}`)).toMatchObject({
    headline: "Existing rows have not been sent to Kafka",
    details: [`Debezium: ${text}`, { command: adapt(command) }],
  });
  expect(problem("something new")).toEqual(failure(fallback.headline, ["Debezium: something new"], fallback.link));
});

test("values of rows are never presented as commands", () => {
  const text = "the connector failed: bad value: kubectl delete pod a";
  expect(problem(text).details).toEqual([`Debezium: ${text}`]);
});

test("failures come first, and the verdict is last", () => {
  const mild = [notice("Old", ["a\u001b[2J"], "x"), warning("Risky", ["b"], "y")];
  expect(summary([...mild, failure("Broken", ["c. Fix:", { command: "kubectl get" }], "z")])).toBe(`
FAILURE  Broken
         c. Fix:
           kubectl get
         Runbook: z

Warning  Risky
         b
         Runbook: y

notice   Old
         a\\u001b[2J
         Runbook: x

The data layer is NOT healthy: 1 failure, 1 warning, 1 notice.`);
  expect(summary(mild)).toMatch(/\nThe data layer is healthy: 1 warning, 1 notice\.$/);
  expect(summary([])).toBe("\nThe data layer is healthy.");
});

test("only a terminal gets wrapped text, and commands stay on one line", () => {
  const [text, command] = [`${"word ".repeat(50)}end`, `kubectl${" argument".repeat(30)}`];
  const problems = [failure("Broken", [text, { command }], "z")];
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

const note = "\n  the last comparison repaired 1 document";
test.each([
  [`ready      a: 1 document${note}`, true, ["notice a: the last comparison repaired 1 document"]],
  ["ready      a: 1 document\nfailing    b: not built yet", false, ["failure b: not built yet"]],
  [`failing    a: 1 document\n  two\nlines${note}`, false, ["failure a: two\nlines", expect.stringMatching(/^notice/)]],
  ["failing    no worker answers: timeout", false, ["failure no worker answers: timeout"]],
  ["ready      a: 1 document", false, ["failure search: the worker's answer is incomplete"]],
])("search fails exactly when its worker says so: %j, %s", (text, isWell, expected) => {
  const { problems } = searchReport({ text, isWell }, adapt);
  expect(problems.map(({ severity, details }) => `${severity} ${details[0] as string}`)).toEqual(expected);
});
