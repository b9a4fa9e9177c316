/** Runs inline programs through Pulumi's Automation API, and prints what became of each. */
import { AsyncLocalStorage } from "node:async_hooks";
import * as pulumi from "@pulumi/pulumi";
import { log, Refusal } from "../../../components/contract/messages.ts";
import { Gate } from "../../../components/workarounds/gate.ts";
import { applyAlways, withoutDryRun } from "../../../components/workarounds/sdk.ts";

const data = (opts?: pulumi.CustomResourceOptions) => new pulumi.Stash("data", { input: "rows" }, opts);

function refused(): void {
  const gate = new Gate();
  new pulumi.Stash("dependent", { input: data({ dependsOn: gate.passed }).output });
  gate.refuse(new Refusal("the check says no"));
}

const programs: Readonly<Record<string, () => unknown>> = {
  refused,
  refusedWithoutGate: () => data({ dependsOn: Promise.reject<[]>(new Refusal("the check says no")) }),
  unknownSdk() {
    const runtime = pulumi.runtime as Record<string, unknown>;
    const known = runtime["signalAndWaitForShutdown"];
    runtime["signalAndWaitForShutdown"] = undefined;
    try {
      refused();
    } finally {
      runtime["signalAndWaitForShutdown"] = known;
    }
  },
  unknownInPreview() {
    const { output } = new pulumi.Stash("new", { input: withoutDryRun({ metadata: {} }) });
    output.apply(() => log.info("apply has run"));
    applyAlways(output, () => void log.info("applyAlways has run"));
  },
  status() {
    // Unbound, the hooks of an inline program log to the console.
    const status = AsyncLocalStorage.bind(log.status);
    const hook = new pulumi.ResourceHook("status", ({ urn }) => status(urn, "first line\nsecond line"));
    new pulumi.Stash("slow", { input: "" }, { hooks: { beforeCreate: [hook] } });
  },
  debug: () => new pulumi.Stash("password", { input: pulumi.secret("Generated4You") }),
  async debugAfterStartup() {
    await import("../../../components/workarounds/startup.ts");
    await programs["debug"]?.();
  },
};

const outcomes: Record<string, object> = {};
for (const [name, program] of Object.entries(programs)) {
  const run = (make: () => unknown) => async () => void (await make());
  const stack = await pulumi.automation.LocalWorkspace.createStack({
    projectName: "workarounds",
    stackName: name,
    program: run(data),
  });
  if (/refused|Sdk/.test(name)) await stack.up();
  let output = "";
  const options = {
    program: run(program),
    debug: name.startsWith("debug"),
    onOutput: (text: string) => (output += text),
  };
  const error = await (name.endsWith("Preview") ? stack.preview(options) : stack.up(options)).then(() => "", String);
  outcomes[name] = { output, error, hasData: JSON.stringify(await stack.exportStack()).includes("Stash::data") };
}
process.stdout.write(JSON.stringify(outcomes), () => process.exit());
