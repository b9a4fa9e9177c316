/** How far a violation reaches, so that a baseline accepts less of it, but not more. */
import type { Accepted, Occurrence, Part } from "../crossguard/exemption.ts";
import { isApiWord } from "../kubernetes/vocabulary.ts";
import { notSet, type Check } from "./check.ts";
import { capabilityName, defaultCapabilities } from "./checks/capabilities-baseline.ts";
import type { FieldOccurrence } from "./occurrences.ts";
import type { Pod, SecurityContext } from "./pod.ts";

export function withExtent(occurrence: FieldOccurrence, pod: Pod, check: Check): FieldOccurrence {
  return {
    ...occurrence,
    parts: occurrence.container === undefined ? containersReached(occurrence, pod, check) : undefined,
    isWithin: (accepted) => allowsLess(occurrence, check, accepted),
    ...(check.id.startsWith("capabilities_") && capabilitiesOf(occurrence)),
  };
}

/** A missing `drop: [ALL]` and an `add: [ALL]` give all capabilities but the dropped ones; any other value gives itself. */
function capabilitiesOf({ container, value }: FieldOccurrence): Pick<Occurrence, "dropped" | "grants"> {
  if (value !== notSet && capabilityName(value) !== "ALL")
    return { grants: (capability) => capability === "ALL" || capability === capabilityName(value) };
  const listed = new Set(container?.securityContext.droppedCapabilities.map(capabilityName).filter(isApiWord));
  return {
    dropped: listed.has("ALL") ? ["ALL"] : [...listed].sort(),
    grants: (capability) => !listed.has("ALL") && !listed.has(capability),
  };
}

/** The fields of the pod that a container can override, by control. */
const inherited: Readonly<Record<string, keyof SecurityContext>> = {
  appArmorProfile: "appArmorType",
  runAsNonRoot: "runAsNonRoot",
  runAsUser: "runAsUser",
  seLinuxOptions: "seLinux",
  seccompProfile_baseline: "seccompType",
  seccompProfile_restricted: "seccompType",
};

/** The containers that a value of the pod applies to. Undefined if it gives them no rights, or names its container. */
function containersReached({ path, value }: FieldOccurrence, pod: Pod, { id }: Check): readonly Part[] | undefined {
  if (id === "sysctls" || (path.startsWith(pod.annotationsPath) && value.startsWith("container."))) return undefined;
  const volume = pod.volumes.find((each) => path === each.sourcePath || path.startsWith(`${each.path}.`));
  const field = inherited[id];
  const listed = pod.containers.filter(({ isImplied }) => !isImplied);
  return listed.flatMap(({ name: container, securityContext, mounts }): Part[] => {
    if (volume === undefined) return field && securityContext[field] !== undefined ? [] : [{ container }];
    const own = mounts.filter((mount) => mount.volume === volume.name);
    return own.length === 0 ? [] : [{ container, readOnly: own.every(({ readOnly }) => readOnly) || undefined }];
  });
}

function allowsLess({ container, value }: FieldOccurrence, { id, overrides }: Check, accepted: Accepted): boolean {
  const context = container?.securityContext;
  // A privileged container had all capabilities and no confinement.
  if (accepted.control === "privileged")
    return (
      context?.privileged === false &&
      value !== notSet &&
      /^(capabilities|seccomp|appArmor|seLinux|procMount|allowPrivilege|cgroup)/.test(id)
    );
  if (accepted.control !== id && !overrides?.includes(accepted.control)) return false;
  if (accepted.value === value) return true;
  switch (id) {
    case "capabilities_baseline":
    case "capabilities_restricted": {
      const isKept =
        context?.droppedCapabilities.includes("ALL") === true &&
        (defaultCapabilities.has(value) || value === "NET_RAW");
      return accepted.value === "ALL" || (accepted.value === notSet && isKept);
    }
    case "hostPathVolumes":
    case "restrictedVolumes":
      return `${value}/`.startsWith(accepted.value.replace(/\/?$/, "/"));
    case "seLinuxOptions":
      return value.match(/"\w+":"[^"]+"/g)?.every((option) => accepted.value.includes(option)) ?? false;
    default:
      // A forbidden value was removed, and the required one is still missing.
      return value === notSet;
  }
}
