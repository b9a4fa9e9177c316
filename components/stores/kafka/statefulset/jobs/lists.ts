import { existsSync, readFileSync } from "node:fs";
import path from "node:path";

/** The lines of a mounted file. Most layers lack the file `other-users`. */
export function linesOf(folder: string, name: string): string[] {
  const file = path.join(folder, name);
  return name === "other-users" && !existsSync(file) ? [] : readFileSync(file, "utf8").split("\n").filter(Boolean);
}

/** Kafka's controller refuses a request that needs more than 10,000 records, and a smaller one ends well within its timeout. */
const batchWeight = 1000;

/** Splits items into the lists for single requests. An item that is too heavy gets a request of its own. */
export function inBatches<Item>(items: readonly Item[], weigh: (item: Item) => number = () => 1): Item[][] {
  const batches: Item[][] = [];
  let weight = Infinity;
  for (const item of items) {
    weight += weigh(item);
    if (weight > batchWeight) {
      batches.push([]);
      weight = weigh(item);
    }
    batches.at(-1)?.push(item);
  }
  return batches;
}
