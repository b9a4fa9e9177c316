import { contentOf } from "../kubernetes/properties.ts";
import type { Value } from "../kubernetes/value.ts";

/** The resource requests and limits of a container that the pack requires. */
export const quantities = ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"] as const;
export type Quantity = (typeof quantities)[number];

/** A quantity of a pod or a LimitRange. */
export interface Amount {
  readonly field: Value;
  /** In thousandths, to which the API server rounds up. NaN if unknown or invalid, so that no comparison holds. */
  readonly size: number;
}

/** Amounts by resource, such as `cpu`. */
export type Amounts = ReadonlyMap<string, Amount>;

/** Reads a list of resources such as `limits`, and notes what is unknown in it. */
export function readAmounts(list: Value): Amounts {
  const amounts = new Map<string, Amount>();
  for (const [resource, field] of list.fields())
    if (field.exists(field.isUnknown)) amounts.set(resource, { field, size: sizeOf(contentOf(field.marked)) });
  return amounts;
}

const syntax = /^\+?(\d+(?:\.\d*)?|\.\d+)(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?\d+))?$/;

/** The containers of a stack repeat the same few quantities. */
const sizes = new Map<unknown, number>();

function sizeOf(quantity: unknown): number {
  const size = sizes.get(quantity) ?? parse(quantity);
  sizes.set(quantity, size);
  return size;
}

function parse(quantity: unknown): number {
  const text = typeof quantity === "string" || typeof quantity === "number" ? String(quantity).trim() : "";
  const [, digits, binary, decimal, exponent = "0"] = syntax.exec(text) ?? [];
  const tens = decimal === undefined ? Number(exponent) : 3 * ("num kMGTPE".indexOf(decimal) - 3);
  const factor = binary === undefined ? 1 : 1024 ** ("KMGTPE".indexOf(binary) + 1);
  // Parsing the exponent keeps `1.1` equal to `1100m`; a multiplication would not.
  return Math.ceil(Number(`${digits}e${tens + 3}`) * factor);
}
