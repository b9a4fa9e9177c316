import type { ProblemKinds } from "./kind.ts";

/** The problems of the search workers. */
export const searchProblems = {
  "search-not-current": {
    headline: "A search collection is not up to date",
    link: "docs/on-call.md#search-is-behind",
    alert: "BanaSearchIncomplete",
  },
  "search-no-worker": {
    headline: "No worker updates a search collection",
    link: "docs/on-call.md#search-is-behind",
  },
  "search-waits-for-capture": {
    headline: "Search is waiting for change events",
    link: "docs/on-call.md#change-data-capture-is-silent",
  },
  "search-behind": {
    headline: "Search is behind",
    link: "docs/on-call.md#search-is-behind",
    alert: "BanaSearchBehind",
  },
  "search-row-refused": {
    headline: "Typesense has refused a row",
    link: "docs/on-call.md#search-is-behind",
    quotesData: true,
  },
  "search-documents-repaired": {
    headline: "Documents changed without an event",
    link: "docs/search.md#changes-without-an-event",
    quotesData: true,
  },
} as const satisfies ProblemKinds;
