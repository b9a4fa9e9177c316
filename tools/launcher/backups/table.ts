/** The report of `npm run backups` as text. */
import { duration } from "./duration.ts";
import type { BaseBackup, ServerReport } from "./report.ts";

/** How many base backups of a server are listed. */
const LISTED = 10;

/** "2026-01-15 10:30:00 UTC" */
export const time = (text: string): string => `${new Date(text).toISOString().slice(0, 19).replace("T", " ")} UTC`;

function range({ restores, backups, unknown, first, last, state, missing }: ServerReport): string {
  if (restores === "each backup") {
    if (backups.some((backup) => backup.state === "completed")) return "each completed backup, by its name";
    return unknown === undefined ? "nothing" : `not known: ${unknown}`;
  }
  if (first === undefined) return "nothing";
  if (last === undefined) return `from ${time(first)}`;
  if (missing !== undefined) return `from ${time(first)} to about ${time(last)}`;
  // No server is there to tell the last commit, only when its file was archived.
  if (state === "deleted") return `from ${time(first)} to about ${time(last)}, or all that is archived: latest`;
  return `from ${time(first)} to ${time(last)}, or all that is archived: latest`;
}

function line({ name, started, seconds, state, error }: BaseBackup): string {
  const took = seconds === undefined ? "" : `  in ${duration(seconds)}`;
  const at = started === undefined ? "" : `  ${time(started)}`;
  return `  ${state.padEnd(9)}${at}${took}  ${name}${error === undefined ? "" : `: ${error.split("\n")[0] ?? ""}`}`;
}

function serverLines(report: ServerReport): string[] {
  const { store, server, state, place, backups, logAge, problems, earlier = [], drill, warnings = [] } = report;
  const hidden = backups.length - LISTED;
  return [
    `${store}, ${server}${state === "running" ? "" : ` (${state})`}, in ${place}`,
    `  can be recovered: ${range(report)}`,
    ...earlier.toReversed().map(({ first, last }) => `    and from ${time(first)} to about ${time(last)}`),
    ...(drill === undefined ? [] : [`  ${drill}`]),
    ...(logAge === undefined ? [] : [`  last WAL archived ${duration(logAge)} ago`]),
    ...(state === "deleted" ? [] : [backups.length === 0 ? "  no backups" : "  backups:"]),
    ...backups.slice(0, LISTED).map((backup) => `  ${line(backup)}`),
    ...(hidden > 0 ? [`    and ${hidden} older ones, which --json lists`] : []),
    ...warnings.map((warning) => `  WARNING: ${warning}`),
    ...problems.map((problem) => `  PROBLEM: ${problem}`),
  ];
}

export const reportText = (reports: readonly ServerReport[]): string =>
  reports.map((report) => serverLines(report).join("\n")).join("\n\n");
