/** The npm scripts, such as `npm run status`, on the tests' cluster. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { attempt, type CommandOptions, type Result, succeed } from "../../support/command.ts";
import { session } from "./session.ts";

/** The name of a script, and its arguments. */
type Words = readonly [script: string, ...args: string[]];

function commandLine([script, ...args]: Words): [program: string, args: string[]] {
  const { checkout, stateDir } = session();
  const launcher = join(checkout, "tools", "launcher", "bootstrap.mjs");
  return [process.execPath, [launcher, script, "--state", basename(stateDir), ...args]];
}

/** Runs a script and returns its result even when it fails. */
export const tryLaunch = (words: Words, options?: CommandOptions): Promise<Result> =>
  attempt(...commandLine(words), options);

/** Runs a script and returns its output; throws when it fails. */
export const launch = (words: Words, options?: CommandOptions): Promise<string> =>
  succeed(...commandLine(words), options);

/** Starts a script, whose output the caller must read. */
export const launchInBackground = (words: Words) =>
  spawn(...commandLine(words), { stdio: ["ignore", "pipe", "inherit"] });

/** Runs a script until it prints such a line, and presses Ctrl-C. */
export async function launchUntil(words: Words, expected: RegExp): Promise<Pick<Result, "code" | "stdout">> {
  const child = launchInBackground(words);
  const ended = once(child, "close") as Promise<[code: number | null]>;
  const lines: string[] = [];
  for await (const line of createInterface({ input: child.stdout })) {
    lines.push(line);
    if (expected.test(line)) child.kill("SIGINT");
  }
  return { code: (await ended)[0] ?? 1, stdout: lines.join("\n") };
}
