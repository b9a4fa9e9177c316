// Reads `pulumi preview --refresh --json`, names what differs from the stack, and fails if anything does.
import { text } from "node:stream/consumers";

const input = await text(process.stdin);
if (!input.trimStart().startsWith("{")) {
  console.error(input || "Pulumi ended before its preview");
  process.exit(1);
}
const { steps = [], diagnostics = [], changeSummary } = JSON.parse(input);
const nameOf = (urn) => urn.split("$").at(-1).replace("::", " ");
// A provider changes with the path of the kubeconfig, which is another one on each runner.
const changes = steps.filter(
  ({ op, urn }) => !["same", "refresh", "read"].includes(op) && !urn.includes("pulumi:providers:"),
);
const errors = diagnostics.filter(({ severity }) => severity === "error");
for (const { op, urn, diffReasons = [] } of changes)
  console.log(`${op} ${nameOf(urn)} ${(diffReasons ?? []).join(", ")}`);
for (const { urn, message } of errors) console.log(`${urn ? `${nameOf(urn)}: ` : ""}${message.trim()}`);
if (changes.length + errors.length === 0 && changeSummary !== undefined) {
  console.log("The cluster is as the stack declares it.");
} else {
  console.log(
    'The cluster differs from the stack, or could not be compared with it. To repair it: docs/operations.md, "Drift"',
  );
  process.exitCode = 1;
}
