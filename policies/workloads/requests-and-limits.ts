import type { PackPolicy } from "../crossguard/policy.ts";
import type { SharedExemptions } from "../crossguard/shared-exemptions.ts";
import type { Reporter } from "../crossguard/report.ts";
import { schemaOf, type Settings } from "../crossguard/settings.ts";
import { stackPolicy } from "../crossguard/stack-policy.ts";
import { title, type KubernetesObject } from "../kubernetes/objects.ts";
import type { Value } from "../kubernetes/value.ts";
import { reportContainers, type Problem } from "./container-policy.ts";
import { visiblePod, type ContainerOf, type VisiblePod } from "./containers.ts";
import { LimitRanges, type Bounds, type Defaults } from "./limit-ranges.ts";
import { quantities, type Amount, type Quantity } from "./quantities.ts";
import {
  ownConflicts,
  podConflicts,
  rangeConflicts,
  readResources,
  requestOf,
  type Resources,
} from "./resource-conflicts.ts";

export interface RequestsAndLimitsSettings extends Settings {
  /** @default all four */
  readonly required?: readonly Quantity[];
}

/** Without requests the scheduler overcommits nodes; without limits a container can starve its neighbours. */
export function requestsAndLimits(shared: SharedExemptions): PackPolicy {
  return stackPolicy<RequestsAndLimitsSettings>(
    {
      name: "requests-and-limits",
      description: "Containers set CPU and memory requests and limits.",
      severity: "medium",
      configSchema: schemaOf({
        required: { type: "array", items: { type: "string", enum: [...quantities] }, description: "Default: all four" },
      }),
      validate: (objects, reporter) => {
        const ranges = new LimitRanges(objects);
        for (const object of objects) {
          if (object.kind === "LimitRange") reporter.reportMalformed(object);
          const pod = visiblePod(object, reporter);
          if (pod !== undefined) validate(object, pod, ranges.defaultsIn(object.namespace), reporter);
        }
      },
    },
    shared,
  );
}

function validate(
  object: KubernetesObject,
  pod: VisiblePod,
  { certain, uncertain }: Defaults,
  reporter: Reporter<RequestsAndLimitsSettings>,
): void {
  const { required = quantities } = reporter.settings;
  const ofPod = readResources(pod.spec);
  const containers = new Map(pod.containers.map((container) => [container, readResources(container.value)]));
  // What a patch omits may be set already, so a LimitRange need not fill it in.
  reportConflicts(object, ofPod, containers, pod.spec.isPartial ? [] : certain, reporter);
  const dependOnRanges = new Set<ContainerOf>();
  const problem = (container: ContainerOf): Problem | undefined => {
    const own = containers.get(container) as Resources;
    const isZero = (quantity: Quantity) => amountOf(own, quantity)?.size === 0;
    const missing = required.filter((quantity) => {
      if (isPositive(own, quantity) || isPositive(ofPod, quantity) || mayBeSet(quantity, pod.spec)) return false;
      // A default does not replace a zero.
      if (isZero(quantity)) return true;
      if (mayBeSet(quantity, container.value) || pod.spec.isPartial) return false;
      if (certain.some((range) => isPositive(range, quantity))) return false;
      if (uncertain.length > 0) dependOnRanges.add(container);
      return uncertain.length === 0;
    });
    if (missing.length === 0) return undefined;
    const remark = missing.some(isZero) ? "; 0 means none" : "";
    return {
      values: missing,
      text: (some) => `has no ${some.join(", ")} (${container.value.path}.resources${remark})`,
    };
  };
  reportContainers(object, pod, problem, {
    why: "Without requests the scheduler overcommits nodes; without limits a container can starve its neighbours.",
    fix: "set them in resources of the container or pod, or as defaults in a LimitRange of the namespace",
    reporter,
  });
  if (uncertain.length === 0) return;
  const message =
    dependOnRanges.size > 0
      ? "may have containers without requests or limits. These LimitRanges may set them, but are not fully known:"
      : "may exceed the bounds of these LimitRanges, which are not fully known:";
  reporter.reportUndetermined(object, `${title(object)} ${message}`, uncertain);
}

function reportConflicts(
  object: KubernetesObject,
  ofPod: Resources,
  containers: ReadonlyMap<ContainerOf, Resources>,
  ranges: readonly Bounds[],
  reporter: Reporter,
): void {
  const conflicts = [
    ...ownConflicts(ofPod),
    ...podConflicts(ofPod, containers),
    ...[...containers].flatMap(([container, own]) =>
      [...ownConflicts(own), ...ranges.flatMap((range) => [...rangeConflicts(own, range)])].map((conflict) => ({
        ...conflict,
        container,
      })),
    ),
  ];
  reporter.reportEach(object, conflicts, (some) => ({
    message: `${title(object)} has requests or limits that the API server will reject:`,
    details: some.map(({ text }) => text),
    why: "The update fails, or the workload never gets a pod.",
    fix: "use quantities such as 500m or 512Mi, with each request at most its limit, and both within the LimitRange",
  }));
}

const partsOf = (quantity: Quantity) => quantity.split(".") as ["requests" | "limits", string];

function amountOf(resources: Resources, quantity: Quantity): Amount | undefined {
  const [list, resource] = partsOf(quantity);
  return list === "requests" ? requestOf(resources, resource) : resources.limits.get(resource);
}

/** An unknown or invalid amount counts, and is reported as such. */
function isPositive(resources: Resources, quantity: Quantity): boolean {
  const amount = amountOf(resources, quantity);
  return amount !== undefined && amount.size !== 0;
}

/** Whether a list that may have the quantity is unknown. */
function mayBeSet(quantity: Quantity, holder: Value): boolean {
  return [partsOf(quantity)[0], "limits"].some((list) => holder.get("resources", list).isUnknown);
}
