/** The requests and limits for which the API server rejects a workload or its pods. */
import type { Value } from "../kubernetes/value.ts";
import type { ContainerOf } from "./containers.ts";
import type { Bounds } from "./limit-ranges.ts";
import { readAmounts, type Amount, type Amounts } from "./quantities.ts";

/** The `resources` of a container or a pod. */
export interface Resources {
  readonly requests: Amounts;
  readonly limits: Amounts;
}

export function readResources(holder: Value): Resources {
  const resources = holder.get("resources");
  return { requests: readAmounts(resources.get("requests")), limits: readAmounts(resources.get("limits")) };
}

interface Conflict {
  /** For exemptions and baselines, for example `requests.memory above limits`. */
  readonly value: string;
  readonly text: string;
}

/** Those within the resources of one container or pod. */
export function* ownConflicts(resources: Resources): Iterable<Conflict> {
  for (const list of ["requests", "limits"] as const) {
    for (const [resource, amount] of resources[list])
      if (Number.isNaN(amount.size) && !amount.field.isUnknown)
        yield { value: `${list}.${resource} invalid`, text: `${show(amount)} is no quantity, or is negative` };
  }
  for (const [resource, request] of resources.requests)
    yield* above(request, resources.limits.get(resource), `requests.${resource} above limits`);
}

/** Those between a pod's own resources and the resources of its containers. */
export function* podConflicts(pod: Resources, containers: ReadonlyMap<ContainerOf, Resources>): Iterable<Conflict> {
  for (const [resource, limit] of pod.limits) {
    for (const [{ list }, { limits }] of containers)
      if (list === "containers") yield* above(limits.get(resource), limit, `limits.${resource} above the pod's`);
  }
  for (const [resource, total] of new Map([...pod.limits, ...pod.requests])) {
    const sum = [...containers]
      .filter(([{ list }]) => list === "containers")
      .reduce((size, [, own]) => size + (requestOf(own, resource)?.size ?? 0), 0);
    if (sum > total.size)
      yield { value: `requests.${resource} above the pod's`, text: `the containers request more than ${show(total)}` };
  }
}

/** Those between a container and a LimitRange, whose defaults fill in what the container omits. */
export function* rangeConflicts(own: Resources, range: Bounds): Iterable<Conflict> {
  const named = new Set([...own.requests.keys(), ...own.limits.keys()]);
  for (const resource of named) {
    const request = requestOf(own, resource);
    const limit = own.limits.get(resource) ?? range.limits.get(resource);
    const ratio = range.ratios.get(resource);
    const conflicts = [
      ...(own.limits.has(resource) ? [] : above(request, limit, `requests.${resource} above the default limit`)),
      ...above(own.limits.get(resource), range.max.get(resource), `limits.${resource} above max`),
      ...above(range.min.get(resource), request, `requests.${resource} below min`),
    ];
    if (ratio && request && limit && limit.size * 1000 > request.size * ratio.size) {
      const text = `${show(limit)} and ${show(request)} exceed ${show(ratio)}`;
      conflicts.push({ value: `limits.${resource} above maxLimitRequestRatio`, text });
    }
    for (const { value, text } of conflicts) yield { value, text: `${text}, by ${range.title}` };
  }
}

/** A limit without a request is also the request. */
export function requestOf({ requests, limits }: Resources, resource: string): Amount | undefined {
  return requests.get(resource) ?? limits.get(resource);
}

function above(amount: Amount | undefined, most: Amount | undefined, value: string): readonly Conflict[] {
  return amount && most && amount.size > most.size
    ? [{ value, text: `${show(amount)} is more than ${show(most)}` }]
    : [];
}

function show({ field }: Amount): string {
  return `${field.path} (${field.shown})`;
}
