import { title, type KubernetesObject } from "../kubernetes/objects.ts";
import type { Value } from "../kubernetes/value.ts";
import { quantities, readAmounts, type Amounts, type Quantity } from "./quantities.ts";

/** What a LimitRange sets for containers. Its `requests` and `limits` are the defaults. */
export interface Bounds extends Readonly<Record<"requests" | "limits" | "min" | "max" | "ratios", Amounts>> {
  readonly title: string;
}

/** The defaults and bounds for containers of a namespace. */
export interface Defaults {
  readonly certain: readonly Bounds[];
  /** LimitRanges that are not fully known and may set more. */
  readonly uncertain: readonly Pick<LimitRange, "title" | "maySet">[];
}

interface LimitRange {
  readonly title: string;
  readonly namespace: string | undefined;
  readonly name: string | undefined;
  readonly isPatch: boolean;
  readonly bounds: readonly Bounds[];
  readonly isKnown: boolean;
  /** The defaults that it sets, or may set once it is known. */
  readonly maySet: readonly Quantity[];
}

/** The LimitRanges of a stack. */
export class LimitRanges {
  private readonly ranges: readonly LimitRange[];
  private readonly read = new Map<string | undefined, Defaults>();

  constructor(objects: readonly KubernetesObject[]) {
    this.ranges = objects.filter(({ kind }) => kind === "LimitRange").flatMap(readLimitRange);
  }

  defaultsIn(namespace: string | undefined): Defaults {
    let found = this.read.get(namespace);
    if (found === undefined) {
      const possible = this.ranges.filter((range) => {
        return namespace === undefined || range.namespace === undefined || range.namespace === namespace;
      });
      found = namespace === undefined ? { certain: [], uncertain: possible } : combine(possible);
      this.read.set(namespace, found);
    }
    return found;
  }
}

/** Combines the LimitRanges of a namespace: each adds defaults. A patch may also remove some. */
function combine(ranges: readonly LimitRange[]): Defaults {
  const patched = new Set(ranges.filter(({ isPatch }) => isPatch).map(({ name }) => name));
  const isPatched = ({ name }: LimitRange) => {
    return name === undefined ? patched.size > 0 : patched.has(name) || patched.has(undefined);
  };
  const isCertain = (range: LimitRange) => range.isKnown && range.namespace !== undefined && !isPatched(range);
  return {
    certain: ranges.filter(isCertain).flatMap(({ bounds }) => bounds),
    uncertain: ranges.filter((range) => !isCertain(range)),
  };
}

function readLimitRange(object: KubernetesObject): readonly LimitRange[] {
  const limits = object.value.get("spec", "limits");
  if (object.partial && !limits.isSet) return [];
  const bounds = limits
    .items()
    .filter((item) => item.get("type").text() === "Container")
    .map((item) => readBounds(item, title(object)));
  return [
    {
      title: title(object),
      namespace: object.namespace,
      // Not Pulumi's name for the resource.
      name: object.value.get("metadata", "name").textIfKnown(),
      isPatch: object.partial,
      bounds,
      isKnown: !limits.hasUnknown,
      maySet: quantities.filter(
        (quantity) => limits.isUnknown || limits.items().some((item) => maySet(item, quantity)),
      ),
    },
  ];
}

function maySet(item: Value, quantity: Quantity): boolean {
  const [list, resource = ""] = quantity.split(".");
  const sources = ["max", "default", ...(list === "requests" ? ["min", "defaultRequest"] : [])];
  return item.get("type").text("Container") === "Container" && sources.some((key) => item.get(key, resource).isSet);
}

/** The API server derives a missing default limit from `max`, and a missing default request from the limit or `min`. */
function readBounds(item: Value, title: string): Bounds {
  const read = (key: string) => readAmounts(item.get(key));
  const [min, max] = [read("min"), read("max")];
  const limits = new Map([...max, ...read("default")]);
  const requests = new Map([...min, ...limits, ...read("defaultRequest")]);
  return { title, min, max, limits, requests, ratios: read("maxLimitRequestRatio") };
}
