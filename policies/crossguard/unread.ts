import { providerName } from "../kubernetes/clusters.ts";
import { isUnreadableList } from "../kubernetes/hiding-places.ts";
import { objectsOf, titleOfResource } from "../kubernetes/objects.ts";
import type { PackPolicy } from "./policy.ts";
import { Reporter } from "./report.ts";
import type { SharedExemptions } from "./shared-exemptions.ts";

/** Makes a policy also report the resources whose objects it cannot see, as any of them may violate it. */
export function withUnread(policy: PackPolicy, shared: SharedExemptions): PackPolicy {
  return {
    ...policy,
    isStackPolicy: policy.validateResource === undefined,
    validateResource: (args, report) => {
      policy.validateResource?.(args, report);
      for (const list of objectsOf(args, isUnreadableList))
        new Reporter(policy, args.getConfig(), shared, report).reportUnknownOnce(list, list.notes);
    },
    validateStack: (args, report) => {
      policy.validateStack?.(args, report);
      for (const resource of args.resources) {
        if (!resource.unread) continue;
        const { type, name, urn, provider } = resource;
        const kind = type.slice(type.lastIndexOf(":") + 1);
        new Reporter(policy, args.getConfig(), shared, report).reportUndeterminedOnce(
          { kind, name, urn, namespace: undefined, provider: provider && providerName(provider.name) },
          `${titleOfResource(resource)} was not checked:`,
          [
            "it shows no objects, as happens in a preview while its inputs or its provider's settings are unknown",
            ...(resource.unread.unrelated?.size
              ? ["if it supplies what other workloads are reported to lack, add their Namespace to its dependsOn"]
              : []),
          ],
        );
      }
    },
  };
}
