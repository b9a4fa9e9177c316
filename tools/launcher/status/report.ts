import { failsCheck, problemKinds, type Level, type ProblemCode } from "../../../components/contract/problems/index.ts";

/** A paragraph of text, or a command that gets a line of its own. */
export type Detail = string | { readonly command: string };

export interface Problem {
  readonly severity: Level;
  readonly code: ProblemCode;
  readonly headline: string;
  /** What is affected, and then what to do. */
  readonly details: readonly Detail[];
  readonly link: string;
}

/** One part of `npm run status`: its rows in the table, and its problems, which are printed after the table. */
export interface Report {
  readonly lines: readonly string[];
  readonly problems: readonly Problem[];
}

/** Makes problems of this level. A problem may have a more specific headline than its kind, such as one with a number. */
export const problem =
  (severity: Level) =>
  (code: ProblemCode, details: readonly Detail[], headline = problemKinds[code].headline): Problem => ({
    severity,
    code,
    headline,
    details,
    link: problemKinds[code].link,
  });
export const failure = problem("failure");
export const warning = problem("warning");
export const notice = problem("notice");

export const hasFailure = (problems: readonly Problem[]): boolean =>
  problems.some(({ severity }) => severity === "failure");

export const exitCodeOf = (problems: readonly Problem[]): number =>
  problems.some(({ severity }) => failsCheck(severity)) ? 1 : 0;

/** Keeps a problem short when it repeats what the rows say. */
export const firstFew = (lines: readonly string[]): readonly string[] =>
  lines.length <= 6 ? lines : [...lines.slice(0, 5), `The rows above show ${lines.length - 5} more.`];

export const row = (part: string, state: string, text: string): string =>
  `${part.padEnd(8)} ${state.padEnd(10)} ${text}`;

/** A row with the problems that belong to it. */
export const reported = (line: string, ...problems: readonly Problem[]): Report => ({ lines: [line], problems });

export const joined = (reports: readonly Report[]): Report => ({
  lines: reports.flatMap(({ lines }) => lines),
  problems: reports.flatMap(({ problems }) => problems),
});

export const failedCheck = (subject: string, message: string): Problem =>
  failure("check-failed", [`${subject}: ${message}`]);

export function unchecked(part: string, error: unknown): Report {
  const message = (error as Error).message.trim();
  return reported(row(part, "unknown", message.split("\n")[0] ?? ""), failedCheck(part, message));
}

/** A part that cannot be checked says why, and does not hide the others. */
export const check = (part: string, report: () => Promise<Report>): Promise<Report> =>
  report().catch((error: unknown) => unchecked(part, error));
