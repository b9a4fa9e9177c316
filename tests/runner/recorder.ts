/** Decides whether the run of a suite proves a commit, and records it if so. */
import { lstatSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Suite, suites } from "../suites.ts";
import { changedSince, findCommit, trackedFiles } from "./git.ts";
import { passesFile, writePass } from "./passes.ts";
import type { Part } from "./results.ts";

/** With one of these, a suite tests something other than what its name stands for. */
const variations = [
  "BANA_FAULT_SCHEDULE",
  "BANA_FAULT_SEEDS",
  "BANA_HISTORIES",
  "BANA_TYPESENSE_SERVER",
  "BANA_UPGRADE_FROM",
  "UPDATE_GOLDEN",
];

interface RecorderOptions {
  readonly root: string;
  readonly env: NodeJS.ProcessEnv;
  readonly print: (line: string) => void;
}

interface RunOptions {
  readonly keep?: boolean;
  readonly only?: string;
  /** Whether the suite fails if its pass cannot be recorded. @default false */
  readonly required?: boolean;
}

/** The first path, and the number of the others. */
export const someOf = ([first = "", ...others]: readonly string[]): string =>
  others.length === 0 ? first : `${first} and ${others.length} more`;

/** Create it when the run starts: the runner keeps the code and the suites that it has loaded then. */
export class Recorder {
  readonly #options: RecorderOptions;
  readonly #commit: string | undefined;
  readonly #uncommitted: readonly string[];
  /** The times of modification also reveal a change that was undone before the suite ended. */
  readonly #modified: ReadonlyMap<string, number | undefined>;

  constructor(options: RecorderOptions) {
    this.#options = options;
    this.#commit = options.env["CI"] ? undefined : findCommit(options.root, "HEAD");
    const files = this.#commit === undefined ? [] : trackedFiles(options.root).filter((file) => file !== passesFile);
    this.#modified = new Map(files.map((file) => [file, this.#timeOf(file)]));
    this.#uncommitted = this.#changed();
  }

  /** Why no pass can be recorded now, if there is a reason. */
  obstacle(): string | undefined {
    const variable = ["CI", ...variations].find((name) => this.#options.env[name]);
    if (variable !== undefined) return `the variable ${variable} is set`;
    if (this.#commit === undefined) return "git finds no commit in this folder";
    if (this.#uncommitted.length > 0) return `the checkout has uncommitted changes (${someOf(this.#uncommitted)})`;
    const touched = [...this.#modified].filter(([file, time]) => this.#timeOf(file) !== time).map(([file]) => file);
    const changed = [...new Set([...this.#changed(), ...touched])];
    return changed.length > 0 ? `the checkout has changed during the run (${someOf(changed)})` : undefined;
  }

  /** Wraps the function that runs a suite, so that a pass is recorded as soon as the suite ends. */
  recording(suite: Suite, { keep = false, only, required = false }: RunOptions, run: Part["run"]): Part["run"] {
    const { root, print } = this.#options;
    const isWhole = suites.some(({ name, files }) => name === suite.name && isDeepStrictEqual(files, suite.files));
    if (!isWhole || keep || only !== undefined) return run;
    return async (perform) => {
      const refuse = (obstacle: string) => {
        const problem = { cause: `No pass can be recorded, because ${obstacle}`, fix: "Commit, and run it again" };
        return perform({ name: suite.name, problems: [problem], run: () => Promise.reject(new Error(problem.cause)) });
      };
      const before = this.obstacle();
      if (before !== undefined && required) return refuse(before);
      if (before !== undefined) print(`${suite.name} will not be recorded, because ${before}.`);

      const [begun, verdicts] = [performance.now(), [] as boolean[]];
      await run(async (step) => {
        const hasPassed = await perform(step);
        verdicts.push(hasPassed);
        return hasPassed;
      });
      if (verdicts.length === 0 || verdicts.includes(false) || before !== undefined || this.#commit === undefined)
        return;

      const after = this.obstacle();
      if (after !== undefined && required) return refuse(after);
      if (after !== undefined) return print(`${suite.name} has passed but is not recorded, because ${after}.`);
      const date = new Date().toISOString().replace(/\.\d+/, "");
      const minutes = Math.ceil((performance.now() - begun) / 60_000);
      writePass(root, { suite: suite.name, commit: this.#commit, date, minutes });
      print(`The pass of ${suite.name} is recorded. Commit ${passesFile}.`);
    };
  }

  /** Leaves out the record itself, which may be written and committed while further suites run. */
  #changed(): string[] {
    if (this.#commit === undefined) return [];
    return changedSince(this.#options.root, this.#commit).filter((file) => file !== passesFile);
  }

  #timeOf(file: string): number | undefined {
    return lstatSync(join(this.#options.root, file), { throwIfNoEntry: false })?.mtimeMs;
  }
}
