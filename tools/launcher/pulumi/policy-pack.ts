/** The checkout's policy pack, which Pulumi enforces on the stack without exemptions. */
import path from "node:path";
import type { Reporter } from "../../local/report.ts";
import { checkout, isPackage } from "../versions.ts";

const policies = path.join(checkout, "policies");

/** Options of `pulumi preview` and `pulumi up` that make every policy mandatory: a violation stops them. */
export const mandatoryPolicies: readonly string[] = [
  "--policy-pack",
  // For a directory, Pulumi would load the TypeScript compiler first.
  path.join(policies, "bin", "pack.js"),
  "--policy-pack-config",
  path.join(policies, "mandatory.json"),
];

/** Compiles the pack if its sources have changed. An installed package has the compiled pack only. */
export async function preparePolicyPack(report: Reporter): Promise<void> {
  if (isPackage) return;
  const { compile, isCompiled } = await import("../../../policies/build.mjs");
  if (!isCompiled()) await report.phase("Compiling the policy pack", () => compile());
}
