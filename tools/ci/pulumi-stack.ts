/** What the pipelines' jobs ask `pulumi stack`. */
import { execFileSync } from "node:child_process";

/** An entry of `pulumi stack history`, which begins with the newest. */
export interface Operation {
  readonly kind: string;
  readonly result?: string;
  readonly endTime?: string;
  readonly environment?: Readonly<Record<string, string>> | null;
}

export function read(stack: string, ...args: string[]): unknown {
  const words = ["stack", ...args, "--stack", stack, "--non-interactive"];
  return JSON.parse(
    execFileSync("pulumi", words, { encoding: "utf8", maxBuffer: Infinity, stdio: ["ignore", "pipe", "inherit"] }),
  );
}

const pageSize = 20;

/** The stack's newest operations, at least back to its last update. */
export function readHistory(stack: string): readonly Operation[] {
  const history: Operation[] = [];
  for (let page = 1; ; page++) {
    const found = read(stack, "history", "--json", `--page-size=${pageSize}`, `--page=${page}`) as Operation[];
    history.push(...found);
    if (found.length < pageSize || found.some(({ kind }) => kind === "update")) return history;
  }
}
