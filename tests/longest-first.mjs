/** The order of the integration tests: the largest files first, after a few small ones that would otherwise run alone at the end. */
import { statSync } from "node:fs";

const isLong = ({ path }) => Number(/integration\/(values\/|fencing\/fencing)/.test(path));
const size = ({ path }) => statSync(path).size;

export default class LongestFirst {
  sort(tests) {
    return tests.toSorted((a, b) => isLong(b) - isLong(a) || size(b) - size(a));
  }

  /** Jest calls this with the times of a run. They are not kept, so that each run has the same order. */
  cacheResults() {}
}
