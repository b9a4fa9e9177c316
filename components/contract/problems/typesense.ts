import type { ProblemKinds } from "./kind.ts";

/** The problems of Typesense. */
export const typesenseProblems = {
  "typesense-unhealthy": {
    headline: "Typesense is not healthy",
    link: "docs/on-call.md#typesense-without-a-leader",
    alert: "BanaTypesenseDown",
  },
  "typesense-no-leader": {
    headline: "Typesense has no leader",
    link: "docs/on-call.md#typesense-without-a-leader",
  },
  "typesense-memory": {
    headline: "Typesense is running out of memory",
    link: "docs/on-call.md#typesense-runs-out-of-memory",
    alert: "BanaTypesenseMemoryUsed",
  },
} as const satisfies ProblemKinds;
