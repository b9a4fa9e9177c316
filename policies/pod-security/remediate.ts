import type { PackPolicy } from "../crossguard/policy.ts";
import type { SharedExemptions } from "../crossguard/shared-exemptions.ts";
import { Reporter, type PolicyFacts } from "../crossguard/report.ts";
import { checkedObjectsOf } from "../kubernetes/custom-pods.ts";
import type { KubernetesObject } from "../kubernetes/objects.ts";
import { containerName, containersOf, podTemplateOf } from "../kubernetes/pods.ts";
import type { Value } from "../kubernetes/value.ts";
import { notSet } from "./check.ts";
import { activeChecks } from "./evaluate.ts";
import { standardOf, type PodSecuritySettings } from "./standard.ts";

/** Whether a missing field of this container would block the update. */
type IsRequired = (control: string, container: Value) => boolean;

/**
 * Sets missing fields that are safe to set: a seccomp profile, no privilege escalation, dropped capabilities, and
 * runAsNonRoot where a non-root user is set. Keeps existing values, whose violations are reported. Idempotent.
 */
export function remediation(facts: PolicyFacts, shared: SharedExemptions): PackPolicy["remediateResource"] {
  return (args) => {
    const reporter = new Reporter<PodSecuritySettings>(facts, args.getConfig(), shared, () => undefined);
    let changed = false;
    for (const object of checkedObjectsOf(args)) {
      const { level, minor } = standardOf(reporter.settings, object.namespace);
      const active = new Set(activeChecks(level, minor).map(({ check }) => check.id));
      const isRequired: IsRequired = (control, value) => {
        if (!active.has(control) || (reporter.levelOf(object, { control }) ?? "mandatory") !== "mandatory")
          return false;
        const container = { name: containerName(value), image: value.get("image").textIfKnown() };
        return !reporter.isExempt(object, control, { container, value: notSet });
      };
      changed = remediateObject(object, isRequired) || changed;
    }
    return changed ? (args.props as object) : undefined;
  };
}

function remediateObject(object: KubernetesObject, isRequired: IsRequired): boolean {
  const spec = podTemplateOf(object)?.spec;
  if (spec === undefined || spec.isPartial || spec.isUnknown || !spec.isObject()) return false;
  const os = spec.get("os", "name");
  if (os.isUnknown) return false;
  const isLinux = os.text() !== "windows";
  const containers = containersOf(spec).map(({ value }) => value);
  let changed = false;
  if (isLinux) changed = setSeccompProfile(spec, containers, isRequired) || changed;
  const users = containers.map((container) => container.get("securityContext", "runAsUser").integer(0));
  const hasRootContainer = users.includes(0);
  const isForAll = containers.length > 0 && containers.every((container) => isRequired("runAsNonRoot", container));
  if (isForAll && !hasRootContainer) changed = setRunAsNonRoot(spec) || changed;
  for (const container of containers) {
    if (isLinux && isRequired("allowPrivilegeEscalation", container)) changed = denyEscalation(container) || changed;
    if (isLinux && isRequired("capabilities_restricted", container))
      changed = dropAllCapabilities(container) || changed;
    if (isRequired("runAsNonRoot", container)) changed = setRunAsNonRoot(container, spec) || changed;
  }
  return changed;
}

/** Sets one profile on the pod, or one on each container if an exempted container would inherit the pod's. */
function setSeccompProfile(spec: Value, containers: readonly Value[], isRequired: IsRequired): boolean {
  const lacksProfile = (holder: Value) => !holder.get("securityContext", "seccompProfile").isSet;
  const lacking = containers.filter(lacksProfile);
  if (!lacksProfile(spec) || lacking.length === 0) return false;
  const required = lacking.filter((container) => isRequired("seccompProfile_restricted", container));
  return (required.length === lacking.length ? [spec] : required)
    .map((holder) => holder.get("securityContext").assign("seccompProfile", { type: "RuntimeDefault" }))
    .includes(true);
}

/** Skips privileged containers and CAP_SYS_ADMIN: the API server rejects `allowPrivilegeEscalation: false` there. */
function denyEscalation(container: Value): boolean {
  const context = container.get("securityContext");
  const capabilities = context.get("capabilities", "add");
  const needsIt =
    context.get("privileged").isUnknown ||
    context.get("privileged").flag() === true ||
    capabilities.isUnknown ||
    capabilities.items().some((added) => added.isUnknown || /^(CAP_)?SYS_ADMIN$/.test(added.text() ?? ""));
  return (
    !context.get("allowPrivilegeEscalation").isSet && !needsIt && context.assign("allowPrivilegeEscalation", false)
  );
}

function dropAllCapabilities(container: Value): boolean {
  const drop = container.get("securityContext", "capabilities", "drop");
  if (drop.isUnknown) return false;
  const items = drop.items();
  if (items.some((item) => item.isUnknown || item.text() === "ALL")) return false;
  const kept = items.flatMap((item) => item.text() ?? []);
  return container.get("securityContext", "capabilities").assign("drop", [...kept, "ALL"]);
}

/** For the pod, or for a container whose pod does not set it. */
function setRunAsNonRoot(holder: Value, pod?: Value): boolean {
  const context = holder.get("securityContext");
  const own = context.get("runAsUser");
  const user = own.isSet || pod === undefined ? own : pod.get("securityContext", "runAsUser");
  const isAlreadySet = context.get("runAsNonRoot").isSet || pod?.get("securityContext", "runAsNonRoot").isSet === true;
  if (isAlreadySet || user.isUnknown) return false;
  const uid = user.integer() ?? 0;
  return uid > 0 && context.assign("runAsNonRoot", true);
}
