import type { Policy, PolicyConfigSchema, ReportViolation } from "@pulumi/policy";
import type { Resource } from "../kubernetes/objects.ts";

interface Configured {
  getConfig<T extends object>(): T;
}

export type ResourceArgs = Resource & Configured;

/** A CrossGuard policy that is synchronous and uses only these arguments, so that `server/` can run it as the SDK can. */
export interface PackPolicy extends Policy {
  readonly configSchema: PolicyConfigSchema;
  /** It reports only on the whole stack, although it watches each resource. */
  readonly isStackPolicy?: boolean;
  readonly validateResource?: (args: ResourceArgs, report: ReportViolation) => void;
  readonly validateStack?: (
    args: { readonly resources: readonly Resource[] } & Configured,
    report: ReportViolation,
  ) => void;
  /** Changes the properties in place. @returns them if it changed any */
  readonly remediateResource?: (args: ResourceArgs) => object | undefined;
}
