/** The end of `npm run status`: a block for each problem, and the verdict. */
import { styleText } from "node:util";
import { displayed } from "../terminal/print.ts";
import { hasFailure, severities, type Detail, type Problem } from "./report.ts";

/** The labels differ in their case too, so that failures stand out without colour. */
const looks = {
  failure: { label: "FAILURE", colour: "red" },
  warning: { label: "Warning", colour: "yellow" },
  notice: { label: "notice", colour: "cyan" },
} as const;

const indent = " ".repeat(9);
const widths = { least: 40, most: 120 };

/** Commands are never wrapped, so that they can be copied. */
function linesOf(detail: Detail, columns: number | undefined): string[] {
  if (typeof detail !== "string") return [`  ${displayed(detail.command)}`];
  const lines = displayed(detail).split("\n");
  if (columns === undefined) return lines;
  const width = Math.min(Math.max(columns, widths.least), widths.most) - indent.length;
  return lines.flatMap((line) => line.match(new RegExp(`\\S.{0,${width - 1}}(?=\\s|$)|\\S+`, "g")) ?? []);
}

function verdict(problems: readonly Problem[]): string {
  const counts = severities.flatMap((severity) => {
    const { length } = problems.filter((problem) => problem.severity === severity);
    return length === 0 ? [] : `${length} ${severity}${length === 1 ? "" : "s"}`;
  });
  const state = hasFailure(problems) ? "NOT healthy" : "healthy";
  return `The data layer is ${state}${counts.length > 0 ? `: ${counts.join(", ")}` : ""}.`;
}

/**
 * @param columns the terminal's width. Without a terminal, nothing is wrapped or coloured.
 * @returns text that is already escaped for printing
 */
export function summary(problems: readonly Problem[], columns?: number): string {
  const paint = (colour: "red" | "yellow" | "cyan" | "green", text: string) =>
    columns === undefined ? text : styleText(["bold", colour], text);
  const blocks = severities
    .flatMap((severity) => problems.filter((problem) => problem.severity === severity))
    .flatMap(({ severity, headline, details, link }) => [
      paint(looks[severity].colour, looks[severity].label.padEnd(indent.length) + displayed(headline)),
      ...details.flatMap((detail) => linesOf(detail, columns)).map((line) => indent + line),
      `${indent}Runbook: ${displayed(link)}`,
      "",
    ]);
  return ["", ...blocks, paint(hasFailure(problems) ? "red" : "green", verdict(problems))].join("\n");
}
