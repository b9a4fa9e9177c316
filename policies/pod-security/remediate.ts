import type { Reporter } from "../crossguard/report.ts";
import type { KubernetesObject } from "../kubernetes/objects.ts";
import { containersOf, podTemplateOf } from "../kubernetes/pods.ts";
import type { Value } from "../kubernetes/value.ts";
import { notSet } from "./check.ts";
import { activeChecks } from "./evaluate.ts";
import { mayRunAsRoot, type Container } from "./pod.ts";
import { readPod } from "./read-pod.ts";
import { standardOf, type PodSecuritySettings } from "./standard.ts";

/** A missing field, and the value that satisfies a control. */
interface Remedy {
  readonly control: string;
  readonly holder: Value;
  readonly key: string;
  readonly value: unknown;
}

interface Target {
  /** The container's `securityContext`. */
  readonly context: Value;
  readonly mayBeRoot: boolean;
  /** Whether a missing field of this control would block the update. */
  readonly requires: (control: string) => boolean;
}

/**
 * The missing fields that are safe to set: a seccomp profile, no privilege escalation, dropped capabilities, and
 * runAsNonRoot where a non-root user is set. Existing values stay, and their violations are reported.
 */
export function remediesFor(object: KubernetesObject, reporter: Reporter<PodSecuritySettings>): readonly Remedy[] {
  const template = podTemplateOf(object);
  if (template === undefined) return [];
  const { spec } = template;
  if (spec.isPartial || !spec.isObject() || spec.get("os", "name").isUnknown) return [];
  const { level, minor } = standardOf(reporter.settings, object.namespace);
  const blocking = activeChecks(level, minor)
    .map(({ check }) => check.id)
    .filter((control) => (reporter.levelOf(object, { control }) ?? "mandatory") === "mandatory");
  const pod = readPod(template);
  const targets = containersOf(spec).map(({ value }, index): Target => {
    const container = pod.containers[index] as Container;
    return {
      context: value.get("securityContext"),
      mayBeRoot: mayRunAsRoot(container, pod),
      requires: (control) =>
        blocking.includes(control) && !reporter.isExempt(object, control, { container, value: notSet }),
    };
  });
  const ofPod = spec.get("securityContext");
  const onLinux = pod.os === "windows" ? [] : [...seccompProfile(ofPod, targets), ...targets.flatMap(fewerPrivileges)];
  return [...onLinux, ...runAsNonRoot(ofPod, targets)];
}

/** One profile on the pod, or one on each container if an exempted container would inherit the pod's. */
function seccompProfile(ofPod: Value, targets: readonly Target[]): Remedy[] {
  const [control, key] = ["seccompProfile_restricted", "seccompProfile"];
  const lacking = targets.filter(({ context }) => !context.get(key).isSet);
  if (ofPod.get(key).isSet || lacking.length === 0) return [];
  const required = lacking.filter(({ requires }) => requires(control)).map(({ context }) => context);
  const holders = required.length === lacking.length ? [ofPod] : required;
  return holders.map((holder) => ({ control, holder, key, value: { type: "RuntimeDefault" } }));
}

/** Root needs capabilities even to change the owner of a file, so a container that is or can become root keeps them. */
function fewerPrivileges(target: Target): Remedy[] {
  const denial = denyEscalation(target);
  const canEscalate = denial.length === 0 && target.context.get("allowPrivilegeEscalation").flag(false) !== false;
  return target.mayBeRoot || canEscalate ? denial : [...denial, ...dropAllCapabilities(target)];
}

/** Skips privileged containers and CAP_SYS_ADMIN: the API server rejects `allowPrivilegeEscalation: false` there. */
function denyEscalation({ context, requires }: Target): Remedy[] {
  const key = "allowPrivilegeEscalation";
  const added = context.get("capabilities", "add");
  const needsIt =
    context.get("privileged").flag(true) === true ||
    added.isUnknown ||
    added.items().some((each) => each.isUnknown || /^(CAP_)?SYS_ADMIN$/.test(each.text() ?? ""));
  if (context.get(key).isSet || needsIt || !requires(key)) return [];
  return [{ control: key, holder: context, key, value: false }];
}

function dropAllCapabilities({ context, requires }: Target): Remedy[] {
  const [control, holder] = ["capabilities_restricted", context.get("capabilities")];
  const drop = holder.get("drop");
  const dropped = drop.items().flatMap((item) => item.text("ALL") ?? []);
  if (drop.isUnknown || dropped.includes("ALL") || !requires(control)) return [];
  return [{ control, holder, key: "drop", value: [...dropped, "ALL"] }];
}

/** On the pod if that suits all containers, and otherwise on each container that has a user other than root. */
function runAsNonRoot(ofPod: Value, targets: readonly Target[]): Remedy[] {
  const key = "runAsNonRoot";
  if (ofPod.get(key).isSet) return [];
  const hasUser = (context: Value) => {
    const own = context.get("runAsUser");
    return ((own.isSet ? own : ofPod.get("runAsUser")).integer() ?? 0) > 0;
  };
  const suitable = targets.filter(({ context, requires }) => hasUser(context) && requires(key));
  const holders =
    suitable.length > 0 && suitable.length === targets.length && hasUser(ofPod)
      ? [ofPod]
      : suitable.map(({ context }) => context).filter((context) => !context.get(key).isSet);
  return holders.map((holder) => ({ control: key, holder, key, value: true }));
}
