import type { PackPolicy } from "../crossguard/policy.ts";
import type { SharedExemptions } from "../crossguard/shared-exemptions.ts";
import type { Reporter } from "../crossguard/report.ts";
import { schemaOf, type Settings } from "../crossguard/settings.ts";
import { stackPolicy } from "../crossguard/stack-policy.ts";
import { hiddenIn, hidingPlacesOf, ofKind } from "../kubernetes/hiding-places.ts";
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
      validate: (objects, reporter, resources) => {
        const ranges = new LimitRanges(objects);
        const hidden = hidingPlacesOf(resources, ofKind("LimitRange"));
        for (const object of objects) {
          if (object.kind === "LimitRange") reporter.reportMalformed(object);
          const pod = visiblePod(object, reporter);
          if (pod !== undefined)
            validate(object, pod, ranges.defaultsIn(object.namespace), hiddenIn(hidden, object.namespace), reporter);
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
  hidden: readonly string[],
  reporter: Reporter<RequestsAndLimitsSettings>,
): void {
  const { required = quantities } = reporter.settings;
  const ofPod = readResources(pod.spec);
  const containers = new Map(pod.containers.map((container) => [container, readResources(container.value)]));
  // What a patch omits may be set already, so a LimitRange need not fill it in.
  reportConflicts(object, ofPod, containers, pod.spec.isPartial ? [] : certain, reporter);
  const lacking = (container: ContainerOf) => {
    const own = containers.get(container) as Resources;
    const unset = required.filter(
      (quantity) => !isSet(quantity, own, container.value) && !isSet(quantity, ofPod, pod.spec),
    );
    // A default does not replace a zero, and what a patch omits may be set already.
    const zero = unset.filter((quantity) => amountOf(own, quantity) !== undefined);
    const omitted = unset.filter(
      (quantity) =>
        !zero.includes(quantity) && !pod.spec.isPartial && !certain.some((range) => isPositive(range, quantity)),
    );
    return { zero, omitted };
  };
  const mayBeSet = (quantity: Quantity) =>
    hidden.length > 0 || uncertain.some(({ maySet }) => maySet.includes(quantity));
  const titles = uncertain.map((range) => range.title);
  const undecided = [...titles, ...hidden];
  const problem = (container: ContainerOf): Problem | undefined => {
    const { zero, omitted } = lacking(container);
    const values = [...zero, ...omitted.filter((quantity) => !mayBeSet(quantity))];
    if (values.length === 0) return undefined;
    const remark = zero.length > 0 ? "; 0 means none" : "";
    return { values, text: (some) => `has no ${some.join(", ")} (${container.value.path}.resources${remark})` };
  };
  reportContainers(object, pod, problem, {
    why: "Without requests the scheduler overcommits nodes; without limits a container can starve its neighbours.",
    fix: "set them in resources of the container or pod, or as defaults in a LimitRange of the namespace",
    reporter,
  });
  if (undecided.length > 0 && pod.containers.some((container) => lacking(container).omitted.some(mayBeSet))) {
    const message =
      "may have containers without requests or limits. These LimitRanges may set them, but are not fully known:";
    reporter.reportUndetermined(object, `${title(object)} ${message}`, undecided);
  } else if (uncertain.length > 0) {
    const message = "may exceed the bounds of these LimitRanges, which are not fully known:";
    reporter.reportUndetermined(object, `${title(object)} ${message}`, titles);
  }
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

const parts = {
  "requests.cpu": ["requests", "cpu"],
  "requests.memory": ["requests", "memory"],
  "limits.cpu": ["limits", "cpu"],
  "limits.memory": ["limits", "memory"],
} as const;

function amountOf(resources: Resources, quantity: Quantity): Amount | undefined {
  const [list, resource] = parts[quantity];
  return list === "requests" ? requestOf(resources, resource) : resources.limits.get(resource);
}

/** An unknown or invalid amount counts, and is reported as such. */
function isPositive(resources: Resources, quantity: Quantity): boolean {
  const amount = amountOf(resources, quantity);
  return amount !== undefined && amount.size !== 0;
}

/** Whether a container or pod sets a quantity, or may in an unknown list. */
function isSet(quantity: Quantity, resources: Resources, holder: Value): boolean {
  const isUnknown = (list: string) => holder.get("resources", list).isUnknown;
  return isPositive(resources, quantity) || isUnknown(parts[quantity][0]) || isUnknown("limits");
}
