/** The workarounds on the real engine. When a test without a workaround fails, Pulumi may no longer need it. */
import { beforeAll, expect, test } from "@jest/globals";
import { runAutomation } from "./run-automation.ts";

let outcomes: Record<string, { output: string; error: string; hasData: boolean }>;

// The first run may build Pulumi.
beforeAll(async () => {
  outcomes = (await runAutomation("automation.ts")) as typeof outcomes;
}, 3_600_000);

test("a refused run of the Automation API deletes the stack's resources, unless a gate refuses it", () => {
  expect(outcomes["refusedWithoutGate"]).toMatchObject({ hasData: false });
  expect(outcomes["refused"]).toMatchObject({ hasData: true, error: expect.stringContaining("the check says no") });
});

test("a refusal's message does not name the properties that waited for it", () => {
  expect(outcomes["refused"]?.error).not.toContain("serializing property");
});

test("with an SDK that the gate does not fit, the program ends before it changes anything", () => {
  expect(outcomes["unknownSdk"]).toMatchObject({
    hasData: true,
    error: expect.stringContaining("npm install @pulumi/pulumi@"),
  });
});

test("the engine takes a planted value for unknown, and only applyAlways runs with it", () => {
  expect(outcomes["unknownInPreview"]?.output).toContain("applyAlways has run");
  expect(outcomes["unknownInPreview"]?.output).not.toContain("apply has run");
});

test("a status appears in the row of a resource that is being created, and only its first line", () => {
  expect(outcomes["status"]?.output).toMatch(/Stash slow creating .*first line/);
  expect(outcomes["status"]?.output).not.toContain("second line");
});

test.each(["debug", "debugAfterStartup"])("--debug prints no secret: %s", (run) => {
  expect(outcomes[run]).toMatchObject({
    error: "",
    output: expect.not.stringContaining("Generated4You"),
  });
});
