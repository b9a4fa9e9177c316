import type { Policy } from "@pulumi/policy";
import type { PackPolicy } from "./policy.ts";
import { checkedObjectsOf } from "../kubernetes/custom-pods.ts";
import type { KubernetesObject, Resource } from "../kubernetes/objects.ts";
import type { SharedExemptions } from "./shared-exemptions.ts";
import { Reporter, type PolicyFacts } from "./report.ts";
import type { Settings } from "./settings.ts";

export interface ObjectsPolicy<T extends Settings> extends PolicyFacts, Omit<Policy, keyof PolicyFacts> {
  readonly validate: (
    objects: readonly KubernetesObject[],
    reporter: Reporter<T>,
    resources: readonly Resource[],
  ) => void;
}

/** A CrossGuard policy about related objects. It runs once, when all resources of the stack are known. */
export function stackPolicy<T extends Settings>(
  { validate, ...facts }: ObjectsPolicy<T>,
  shared: SharedExemptions,
): PackPolicy {
  return {
    ...facts,
    validateStack: (args, report) => {
      const reporter = new Reporter<T>(facts, args.getConfig<T>(), shared, report);
      validate(args.resources.flatMap(checkedObjectsOf), reporter, args.resources);
    },
  };
}
