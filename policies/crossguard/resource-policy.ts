import type { Policy } from "@pulumi/policy";
import type { PackPolicy } from "./policy.ts";
import { checkedObjectsOf } from "../kubernetes/custom-pods.ts";
import type { KubernetesObject } from "../kubernetes/objects.ts";
import type { SharedExemptions } from "./shared-exemptions.ts";
import { Reporter, type PolicyFacts } from "./report.ts";
import type { Settings } from "./settings.ts";

interface ObjectPolicy<T extends Settings> extends PolicyFacts, Omit<Policy, keyof PolicyFacts> {
  /** Whether the policy checks an object. */
  readonly applies: (object: KubernetesObject) => boolean;
  readonly validate: (object: KubernetesObject, reporter: Reporter<T>) => void;
}

/** A CrossGuard policy that checks single Kubernetes objects, each before it is created or changed. */
export function resourcePolicy<T extends Settings>(
  { applies, validate, ...facts }: ObjectPolicy<T>,
  shared: SharedExemptions,
): PackPolicy {
  return {
    ...facts,
    validateResource: (args, report) => {
      const objects = checkedObjectsOf(args).filter(applies);
      if (objects.length === 0) return;
      const reporter = new Reporter<T>(facts, args.getConfig<T>(), shared, report);
      for (const object of objects) validate(object, reporter);
    },
  };
}
