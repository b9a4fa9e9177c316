import { readFileSync } from "node:fs";
import { join } from "node:path";
import { caseOf } from "../cases.ts";
import { just, podWith } from "../checking.ts";
import { containing } from "../support.ts";
import { Pulumi } from "./pulumi.ts";

/** The command `bana-policies` and the configuration, through the engine. These tests need no cluster. */
const pulumi = new Pulumi();
afterAll(() => pulumi.remove());

const bin = join(__dirname, "../../bin");
const command = (...args: string[]) => pulumi.runProgram(join(bin, "command/main.js"), args);
const analyze = (name: string, config: object = caseOf(name).config) =>
  pulumi.run([
    "policy",
    "analyze",
    "--json",
    "--file",
    pulumi.exported(caseOf(name).stack),
    "--policy-pack",
    join(bin, "pack.js"),
    "--policy-pack-config",
    pulumi.write("config.json", JSON.stringify(config)),
  ]);

test("an entry of the list expires, and a date that does not exist is an error", async () => {
  const until = (day: string) =>
    analyze("exemption-until", just("pod-security", {}, { list: [{ until: day, reason: "r" }] }));
  expect(await analyze("exemption-until")).toMatchObject({ code: 1, output: containing("The exemption expired") });
  expect(await until("9999-12-31")).toMatchObject({ code: 0, output: containing("Exempted (r; until 9999-12-31)") });
  expect(await until("9999-02-30")).toMatchObject({ code: 1, output: containing("list.0.until") });
});

test("remediation leaves a disabled namespace alone", async () => {
  const name = "remediate-disabled-namespace";
  expect((await analyze(name, { all: "remediate" })).output).toContain("policyRemediationEvent");
  const { code, output } = await analyze(name);
  expect(output).not.toContain("policyRemediationEvent");
  expect(code).toBe(0);
});

test("a misspelt policy is an error", async () => {
  const output = containing('no policy "pod-securty"');
  expect(await analyze("misspelt-policy")).toMatchObject({ code: 1, output });
  expect(await command("state.json", "--config", "config.json")).toMatchObject({ code: 2, output });
});

test("--baseline keeps the other settings, and --prune accepts nothing new", async () => {
  const config = { all: "disabled", "pod-security": "mandatory" };
  const file = pulumi.write("policies.json", JSON.stringify(config));
  const check = (spec: object, ...args: string[]) =>
    command(pulumi.exported([podWith({ ...spec })]), "--config", file, ...args);
  const saved = () => JSON.parse(readFileSync(file, "utf8")) as unknown;

  expect(await check({ hostPID: true }, "--baseline")).toMatchObject({ code: 0, output: containing("1 accepted") });
  const baseline = [
    {
      namespace: "shop",
      kind: "Pod",
      name: "web",
      control: "hostNamespaces",
      container: "app",
      value: "hostPID",
      provider: "default",
    },
  ];
  expect(saved()).toEqual({ ...config, exemptions: { enforcementLevel: "advisory", baseline } });

  expect((await check({ hostIPC: true }, "--format", "markdown")).output).toMatch(
    /hostIPC=true.*### Repaired.*hostPID/s,
  );
  expect(await check({ hostIPC: true }, "--prune", "--format", "sarif")).toMatchObject({
    code: 1,
    output: containing('"level": "error"'),
  });
  expect(saved()).toHaveProperty("exemptions.baseline", []);
});

test.each([
  ["{", "Cannot read"],
  ['{"network": {"elswhere": "disabled"}}', 'no setting "elswhere"'],
  ['{"exemptions": {"baseline": [{}]}}', "control is required"],
  ['{"all": "disabled", "exemptions": {"list": [{"reason": "r"}]}}', 'needs the policy "exemptions"'],
])("the configuration %s is refused, and stays as it is", async (config, problem) => {
  const file = pulumi.write("policies.json", config);
  expect(await command(pulumi.exported([podWith({})]), "--config", file, "--baseline")).toMatchObject({
    code: 2,
    output: containing(problem),
  });
  expect(readFileSync(file, "utf8")).toBe(config);
});

test.each([
  [["missing.json"], "missing.json was not checked"],
  [["empty.json"], "has no resources. Export a deployed stack, or check a new one with --preview"],
  [["empty.json", "--config", ""], "--config is empty"],
  [["empty.json", "--baseline"], "add --config"],
  [["empty.json", "--format", "xml"], 'no format "xml"'],
])("%j is an error, not a pass", async (args, problem) => {
  pulumi.write("empty.json", '{"version": 3, "deployment": {}}');
  expect(await command(...args)).toMatchObject({ code: 2, output: containing(problem) });
});
