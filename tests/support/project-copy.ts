/** A copy of the project to run commands in: what they change would otherwise be the checkout's. */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { isPulumiFile, restoreShippedFiles } from "./stack-copies.ts";

const project = path.resolve(__dirname, "../..");
const isTeamsFile = (file: string) => path.dirname(file) === project && isPulumiFile(path.basename(file));

/**
 * Copies the checkout into a folder, with the stack files that we ship.
 * @param unneeded names of folders to leave out
 */
export function copyCheckout(target: string, unneeded: readonly string[] = []): void {
  const excluded = ["node_modules", ".git", ".state", ...unneeded];
  cpSync(project, target, {
    recursive: true,
    filter: (file) => file === project || !(excluded.includes(path.basename(file)) || isTeamsFile(file)),
  });
  restoreShippedFiles(target);
  symlinkSync(path.join(project, "node_modules"), path.join(target, "node_modules"));
}

export class ProjectCopy {
  /** Has the copy, and what its commands use in place of the user's files. */
  readonly folder = realpathSync(mkdtempSync(path.join(tmpdir(), "project-")));
  readonly #copy = path.join(this.folder, "copy");

  constructor() {
    copyCheckout(this.#copy, ["tests", "docs"]);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }

  /** The path of a file in the copy. */
  path(...names: readonly string[]): string {
    return path.join(this.#copy, ...names);
  }

  /** Creates a state directory with these files. */
  state(name: string, files: Readonly<Record<string, string>>): void {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(path.dirname(this.path(".state", name, file)), { recursive: true });
      writeFileSync(this.path(".state", name, file), text);
    }
  }

  /** The names of the states. */
  states(): readonly string[] {
    if (!existsSync(this.path(".state"))) return [];
    return readdirSync(this.path(".state")).filter((name) => name !== "logs");
  }

  /** Gives the user's kubeconfig these contexts. */
  contexts(...names: readonly string[]): void {
    const contexts = names.map((name) => ({ name, context: { cluster: name, user: name } }));
    writeFileSync(path.join(this.folder, "kubeconfig"), JSON.stringify({ contexts }));
  }

  /** Puts a program on PATH. */
  program(name: string, script: string): void {
    mkdirSync(path.join(this.folder, "bin"), { recursive: true });
    writeFileSync(path.join(this.folder, "bin", name), `#!/bin/sh\n${script}\n`);
    chmodSync(path.join(this.folder, "bin", name), 0o755);
  }

  /** Runs a command, as its npm script does. */
  run(command: string, args: readonly string[] = [], variables: Readonly<Record<string, string>> = {}) {
    const env = {
      ...process.env,
      BANA_TEST_STACKS: "",
      XDG_CACHE_HOME: path.join(this.folder, "cache"),
      KUBECONFIG: path.join(this.folder, "kubeconfig"),
      PATH: [path.join(this.folder, "bin"), process.env["PATH"]].join(path.delimiter),
      ...variables,
    };
    const main = this.path("tools", "launcher", "main.ts");
    const { status, stdout, stderr } = spawnSync(process.execPath, [main, command, ...args], {
      encoding: "utf8",
      env,
      maxBuffer: Infinity,
    });
    return { status, stdout, stderr };
  }
}
