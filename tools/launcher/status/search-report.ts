import { partsOf, problemFrom, type Source } from "./messages.ts";
import { recognize } from "./released-phrases.ts";
import { exitCodeOf, failedCheck, joined, reported, type Report } from "./report.ts";

/** What a worker's command `status --codes` has printed: a line for each collection, with its problems indented below it. */
export interface SearchAnswer {
  readonly text: string;
  readonly isWell: boolean;
}

const hasCode = (line: string) => partsOf(line).code !== undefined;

/** A worker of 0.7.0 or earlier states no levels, and gives no message for a collection that is not built yet. */
function withLevels(messages: readonly string[], isFailing: boolean, figures: string): string[] {
  const isNote = (message: string) => !isFailing || recognize(message)?.code === "search-documents-repaired";
  const all = messages.map((message) => (isNote(message) ? `notice: ${message}` : message));
  return isFailing && messages.every(isNote) ? [figures, ...all] : all;
}

export function searchReport({ text, isWell }: SearchAnswer, adapt: Source["adapt"]): Report {
  const { lines, problems } = joined(
    text.split(/\n(?=ready |failing )/).map((collection) => {
      const [line = "", ...messages] = collection.split("\n  ");
      const [, state, subject = "search", figures = ""] = /^(\w+) +(.*?): (.*)/.exec(line) ?? [];
      const stated = messages.some(hasCode) ? messages : withLevels(messages, state !== "ready", figures || line);
      const source = { subject, fallback: "search-not-current", adapt } as const;
      return reported(`search   ${line}`, ...stated.map((each) => problemFrom(each, source)));
    }),
  );
  if (isWell || exitCodeOf(problems) !== 0) return { lines, problems };
  return { lines, problems: [...problems, failedCheck("search", "the worker's answer is incomplete")] };
}
