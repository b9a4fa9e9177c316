import { distinct, exceptOnWindows, named, notSet, quoted, show, type Check, type Rule } from "../check.ts";
import { mayRunAsRoot, type Container, type Pod } from "../pod.ts";
import { capabilityName } from "./capabilities-baseline.ts";

const dropAllAddAlmostNone: Rule = (pod) => {
  const keeping = pod.containers.filter(({ securityContext }) => !securityContext.droppedCapabilities.includes("ALL"));
  const adding = pod.containers.filter((container) => forbidden(container).length > 0);
  if (keeping.length + adding.length === 0) return undefined;
  const details = [
    ...(keeping.length > 0 ? [`${named(keeping)} must set securityContext.capabilities.drop=["ALL"]`] : []),
    ...(adding.length > 0
      ? [
          `${named(adding)} must not include ${quoted(distinct(adding.flatMap(forbidden)))}` +
            " in securityContext.capabilities.add",
        ]
      : []),
  ];
  return {
    reason: "unrestricted capabilities",
    detail: details.join("; "),
    fix: fixFor(keeping, pod),
    fields: [
      ...keeping.map(({ securityContext: { path, droppedCapabilities } }) => ({
        path: `${path}.capabilities.drop`,
        value: droppedCapabilities.length === 0 ? notSet : droppedCapabilities.map(show).join(", "),
        values: [notSet],
      })),
      ...adding.map((container) => ({
        path: `${container.securityContext.path}.capabilities.add`,
        value: forbidden(container).map(show).join(", "),
        values: forbidden(container),
      })),
    ],
    containers: [...new Set([...keeping, ...adding])],
  };
};

const fix = 'set securityContext.capabilities.drop: ["ALL"] on every container, and add at most NET_BIND_SERVICE';

function fixFor(keeping: readonly Container[], pod: Pod): string {
  const dropped = keeping.flatMap(({ securityContext }) => securityContext.droppedCapabilities);
  const hints = [
    dropped.map(capabilityName).includes("ALL") && 'Pod Security knows only the spelling "ALL", not "all"',
    keeping.some((container) => mayRunAsRoot(container, pod)) &&
      "A container that stays root may need some, such as CHOWN: add those back and exempt them",
  ];
  return [fix, ...hints.filter((hint) => hint !== false)].join(". ");
}

function forbidden({ securityContext }: Container): readonly string[] {
  return securityContext.addedCapabilities.filter((capability) => capability !== "NET_BIND_SERVICE");
}

export const capabilitiesRestricted: Check = {
  id: "capabilities_restricted",
  level: "restricted",
  why: "Few servers need a capability, and each one helps an attacker to escape from the container.",
  fix,
  versions: { "v1.22": dropAllAddAlmostNone, "v1.25": exceptOnWindows(dropAllAddAlmostNone) },
  overrides: ["capabilities_baseline"],
};
