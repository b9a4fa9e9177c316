import { readFileSync } from "node:fs";
import { join } from "node:path";

/** A file that docs/clients.md shows, with what it prints; `expected` is missing for a file that another one reads. */
export interface Example {
  readonly file: string;
  readonly text: string;
  readonly expected?: string;
}

/** Code blocks whose first line names a file, each with the block `text` after it. */
export const examplesIn = (markdown: string): Example[] =>
  [...markdown.matchAll(/^```\w+ (\S+)\n(.*?)^```\n(?:\n```text\n(.*?)^```\n)?/gms)].map(
    ([, file = "", text = "", expected]) => ({ file, text, expected }),
  );

const all = readFileSync(join(import.meta.dirname, "../../docs/clients.md"), "utf8")
  .split(/^## /m)
  .map(examplesIn);
const needsBun = ({ file }: Example) => file.startsWith("drizzle/");

/** The examples of docs/clients.md that run on Node, by section. */
export const sections: readonly (readonly Example[])[] = all.map((section) =>
  section.filter((each) => !needsBun(each)),
);

export const drizzleExamples: readonly Example[] = all.flat().filter(needsBun);
