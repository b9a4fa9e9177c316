/** The order of the integration tests: the largest files first, so that no long one runs alone at the end. */
import { statSync } from "node:fs";

const size = ({ path }) => statSync(path).size;

export default class LongestFirst {
  sort(tests) {
    return tests.toSorted((a, b) => size(b) - size(a));
  }

  /** Jest calls this with the times of a run. They are not kept, so that each run has the same order. */
  cacheResults() {}
}
