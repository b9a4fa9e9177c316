/** Turns the one-line messages of checks into problems. `Check` in components/contract/connection.ts describes their format. */
import { noticePrefix } from "../../../components/contract/connection.ts";
import { kinds, type Kind } from "./headlines.ts";
import type { Detail, Problem } from "./report.ts";

/** PostgreSQL puts double quotes around every name that is more than a plain word. */
const quoted = /"[^"]*"/g;
const commandStart = /(?<=: |, then )(?:kubectl|npm run|pulumi|alter table) /;
const commandRest = /(?:'[^']*'|"[^"]*"|(?![.;] |, then ).)+/;
const quotedOrCommand = new RegExp(`${quoted.source}|(${commandStart.source}${commandRest.source})[.;,]?`, "g");

/** A problem ends with its link, so it does not need this sentence. */
const referenceToRunbook = /\. See "[\w ]+" in docs\/on-call\.md$/;

/** Splits a message into its text and its commands. */
export function detailsOf(message: string): Detail[] {
  const details: Detail[] = [];
  let end = 0;
  for (const { 0: match, 1: command, index } of message.matchAll(quotedOrCommand)) {
    if (command === undefined) continue;
    details.push(message.slice(end, index).trim(), { command });
    end = index + match.length;
  }
  return [...details, message.slice(end).trim()].filter((detail) => detail !== "");
}

function kindOf(message: string): Kind | undefined {
  const ownWords = message.replace(quoted, '""');
  const places = kinds.flatMap((kind) => kind.phrases.map((phrase) => ({ kind, at: ownWords.indexOf(phrase) })));
  return places.filter(({ at }) => at >= 0).sort((a, b) => a.at - b.at)[0]?.kind;
}

export interface Source {
  /** The store or collection that was checked. */
  readonly subject: string;
  /** The kind of a message that has no known phrase. */
  readonly fallback: Kind;
  /** Adapts a command to the user's cluster and stack. */
  readonly adapt: (command: string) => string;
}

export function problemFrom(line: string, { subject, fallback, adapt }: Source): Problem {
  const isNotice = line.startsWith(noticePrefix);
  const message = line.slice(isNotice ? noticePrefix.length : 0).replace(referenceToRunbook, "");
  const { headline, link, quotesData } = kindOf(message) ?? fallback;
  const text = `${subject}: ${message}`;
  const details = quotesData
    ? [text]
    : detailsOf(text).map((detail) => (typeof detail === "string" ? detail : { command: adapt(detail.command) }));
  return { severity: isNotice ? "notice" : "failure", headline, details, link };
}
