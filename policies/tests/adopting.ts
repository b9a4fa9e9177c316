import { combined } from "../baseline/entry.ts";
import { recordsVariable, type FindingRecord, type UsageRecord } from "../crossguard/records.ts";
import type { Resource } from "../kubernetes/objects.ts";
import type { KubernetesPoliciesArgs } from "../policies.ts";
import { usePack } from "./checking.ts";

/** Runs a pack as `bana-policies` does, for the tests of a file. */
export function useBaselines() {
  const { analyze } = usePack({ env: { [recordsVariable]: "1" } });
  const records = async (stack: readonly Resource[], config: KubernetesPoliciesArgs) =>
    (await analyze(stack, config)).map(({ message, level }) => ({
      ...(JSON.parse(message) as FindingRecord | UsageRecord),
      level,
    }));
  return {
    records,
    /** The configuration that accepts the findings of a stack. */
    adopted: async (stack: readonly Resource[], config: KubernetesPoliciesArgs = { all: "mandatory" }) => {
      const entries = (await records(stack, config)).flatMap((each) =>
        each.type === "finding" ? each.acceptable : [],
      );
      return { ...config, exemptions: { ...(config.exemptions as object | undefined), baseline: combined(entries) } };
    },
    /** The controls of the mandatory findings. */
    blocking: async (stack: readonly Resource[], config: KubernetesPoliciesArgs) =>
      (await records(stack, config)).flatMap((each) =>
        each.type === "finding" && each.level === "mandatory" ? each.control : [],
      ),
  };
}
