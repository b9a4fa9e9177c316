/** Runs the policies as for `bana-policies`, but in this process: property tests need thousands of analyses. */
import { combined } from "../baseline/entry.ts";
import { recordsVariable, type FindingRecord, type UsageRecord } from "../crossguard/records.ts";
import type { Violation } from "../crossguard/send.ts";
import type { Resource } from "../kubernetes/objects.ts";
import { packPolicies, type KubernetesPoliciesArgs } from "../policies.ts";
import { resource, withOutputs } from "./support.ts";

export function records(stack: readonly Resource[], config: KubernetesPoliciesArgs) {
  const found: ((FindingRecord | UsageRecord) & { readonly level: string | undefined })[] = [];
  const env = jest.replaceProperty(process, "env", { [recordsVariable]: "1" });
  const enabled = packPolicies().flatMap((policy) => {
    const given = config[policy.name as keyof KubernetesPoliciesArgs] ?? {};
    const { enforcementLevel = config.all, ...settings } =
      typeof given === "string" ? { enforcementLevel: given } : given;
    const report = (violation: unknown) => {
      const { message, enforcementLevel: level = enforcementLevel } = violation as Violation;
      found.push({ ...(JSON.parse(message) as FindingRecord | UsageRecord), level });
    };
    return enforcementLevel === "disabled" ? [] : [{ policy, report, getConfig: <T>() => settings as T }];
  });
  const resources = [resource("pulumi:pulumi:Stack", {}), ...stack];
  for (const each of resources)
    for (const { policy, report, getConfig } of enabled) policy.validateResource?.({ ...each, getConfig }, report);
  const outputs = resources.map(withOutputs);
  for (const { policy, report, getConfig } of enabled)
    policy.validateStack?.({ resources: outputs, getConfig }, report);
  env.restore();
  return found;
}

/** The configuration that accepts the findings of a stack. */
export function adopted(stack: readonly Resource[], config: KubernetesPoliciesArgs = { all: "mandatory" }) {
  const entries = records(stack, config).flatMap((each) => (each.type === "finding" ? each.acceptable : []));
  return { ...config, exemptions: { ...(config.exemptions as object | undefined), baseline: combined(entries) } };
}

/** The controls of the mandatory findings. */
export function blocking(stack: readonly Resource[], config: KubernetesPoliciesArgs): string[] {
  return records(stack, config).flatMap((each) =>
    each.type === "finding" && each.level === "mandatory" ? each.control : [],
  );
}
