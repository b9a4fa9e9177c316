import { noticePrefix } from "../../../components/contract/connection.ts";
import { problemFrom, type Source } from "./messages.ts";
import { failedCheck, hasFailure, joined, reported, type Report } from "./report.ts";

/** What a worker's command `status` has printed: a line for each collection, with its problems indented below it. */
export interface SearchAnswer {
  readonly text: string;
  readonly isWell: boolean;
}

/** The one message that does not make a collection fail. */
const isNote = (message: string) => message.startsWith("the last comparison repaired");

export function searchReport({ text, isWell }: SearchAnswer, adapt: Source["adapt"]): Report {
  const { lines, problems } = joined(
    text.split(/\n(?=ready |failing )/).map((collection) => {
      const [line = "", ...messages] = collection.split("\n  ");
      const [, state, subject = "search", figures = ""] = /^(\w+) +(.*?): (.*)/.exec(line) ?? [];
      // A collection that is still being built fails without a message.
      if (state === "failing" && messages.every(isNote)) messages.unshift(figures);
      const source = { subject, fallback: "search-not-current", adapt } as const;
      const found = messages.map((each) => problemFrom(isWell || isNote(each) ? noticePrefix + each : each, source));
      return reported(`search   ${line}`, ...found);
    }),
  );
  if (isWell || hasFailure(problems)) return { lines, problems };
  return { lines, problems: [...problems, failedCheck("search", "the worker's answer is incomplete")] };
}
