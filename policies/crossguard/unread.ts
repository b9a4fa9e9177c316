import { providerName } from "../kubernetes/clusters.ts";
import { objectsOf, titleOfResource, unreadableList, type KindFilter, type Resource } from "../kubernetes/objects.ts";
import { renderedTypes } from "../kubernetes/preview-inputs.ts";
import type { PackPolicy } from "./policy.ts";
import { Reporter } from "./report.ts";
import type { SharedExemptions } from "./shared-exemptions.ts";

const isUnreadableList: KindFilter = (group, kind) => group === unreadableList.group && kind === unreadableList.kind;

/** Describes each resource that may hide an object of one of these kinds, so that its absence proves nothing. */
export function hidingPlacesOf(resources: readonly Resource[], kinds: readonly string[]): readonly string[] {
  const mayHold = ({ type }: Resource) =>
    renderedTypes.test(type) ||
    type === "kubernetes:core/v1:List" ||
    kinds.includes(type.slice(type.lastIndexOf(":") + 1).replace(/(List|Patch)$/, ""));
  return resources
    .filter((resource) => (resource.isUnread || objectsOf(resource, isUnreadableList).length > 0) && mayHold(resource))
    .map((resource) => `${titleOfResource(resource)}, whose objects are unknown`);
}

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
        if (!resource.isUnread) continue;
        const { type, name, urn, provider } = resource;
        const kind = type.slice(type.lastIndexOf(":") + 1);
        new Reporter(policy, args.getConfig(), shared, report).reportUndeterminedOnce(
          { kind, name, urn, namespace: undefined, provider: provider && providerName(provider.name) },
          `${titleOfResource(resource)} was not checked:`,
          ["it shows no objects, as happens in a preview while its inputs or its provider's settings are unknown"],
        );
      }
    },
  };
}
