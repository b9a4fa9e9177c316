import { printable } from "../kubernetes/printable.ts";
import type { Analysis } from "./analyze.ts";
import { summaryOf } from "./summary.ts";

/** The report for a terminal, where the end stays in view: findings, totals, verdict. */
export function plainTextOf(analysis: Analysis): string {
  const { verdict, tables, sections } = summaryOf(analysis);
  const blocks = [
    ...sections.map(({ title, fix, items }) => [title, ...items.map((item) => `  ${item}`), `  Fix: ${fix}.`]),
    ...tables.map((rows) => {
      const width = Math.max(...rows.map(([name = ""]) => name.length));
      return rows.map((row) =>
        row.map((cell, column) => (column === 0 ? cell.padEnd(width) : cell.padStart(11))).join(""),
      );
    }),
    [verdict],
  ];
  return blocks.map((lines) => lines.map(printable).join("\n")).join("\n\n");
}
