import { printable } from "../kubernetes/printable.ts";
import type { Analysis } from "./analyze.ts";
import { summaryOf, type Section } from "./summary.ts";

/** Characters for the findings of all sections. A comment on GitHub holds 65,536. */
const room = 45_000;

/** The report for a pull request: verdict, totals, and the findings folded below each fix. */
export function markdownOf(analysis: Analysis): string {
  const { verdict, tables, sections } = summaryOf(analysis);
  return [
    "## Kubernetes policies",
    verdict,
    analysis.isPreview
      ? "This report shows a preview: the stack as the program would deploy it."
      : "This report shows the deployed state, without the changes of a pull request. For those, use `--preview`.",
    ...tables.map((rows) =>
      rows
        .map((row) => `| ${row.map(escaped).join(" | ")} |`)
        .toSpliced(1, 0, "| --- | --: | --: |")
        .join("\n"),
    ),
    ...sections.flatMap((section) => blocksOf(section, room / sections.length)),
  ].join("\n\n");
}

function blocksOf({ title, fix, items }: Section, maxLength: number): readonly string[] {
  let length = 0;
  // Indented code, which no text can end.
  const lines = items.map((item) => `    ${printable(item)}`).filter((line) => (length += line.length) <= maxLength);
  if (lines.length < items.length) lines.push(`    and ${items.length - lines.length} more lines: see --format text`);
  return [
    `### ${escaped(title)}`,
    `Fix: ${escaped(fix)}.`,
    "<details><summary>Show</summary>",
    lines.join("\n"),
    "</details>",
  ];
}

/** An underscore inside a word has no meaning. */
function escaped(text: string): string {
  return printable(text).replace(/[\\`*[\]<>|&~$@#]|\b_|_\b/g, "\\$&");
}
