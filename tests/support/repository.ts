import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkout } from "../../tools/launcher/versions.ts";
import { attempt, type Result } from "./command.ts";

/** A team's git repository, and the checkouts that its pipeline makes. */
export class Repository {
  readonly #home = mkdtempSync(join(tmpdir(), "bana-repository-"));
  readonly folder = join(this.#home, "origin");
  /** Keeps the developer's own git settings out. */
  readonly #env = { PATH: process.env["PATH"], HOME: this.#home, GIT_CEILING_DIRECTORIES: this.#home };
  #commits = 0;

  constructor() {
    writeFileSync(join(this.#home, ".gitconfig"), "[user]\nname = test\nemail = test@example.com\n");
    execFileSync("git", ["init", "--quiet", "--initial-branch=main", this.folder], { env: this.#env });
  }

  git(...args: string[]): string {
    return execFileSync("git", args, { cwd: this.folder, env: this.#env, encoding: "utf8" }).trim();
  }

  /** Commits a change, and returns its hash. */
  commit(): string {
    writeFileSync(join(this.folder, "change"), String(++this.#commits));
    this.git("add", ".");
    this.git("commit", "--quiet", "--message=Change");
    return this.git("rev-parse", "HEAD");
  }

  /** Makes a checkout of only this commit, as CI systems do, with our tools in it. Returns its folder. */
  checkOut(commit: string): string {
    const folder = mkdtempSync(join(this.#home, "job-"));
    const git = (...args: string[]) => this.git("-C", folder, ...args);
    git("init", "--quiet");
    git("remote", "add", "origin", `file://${this.folder}`);
    git("fetch", "--quiet", "--depth=1", "origin", commit);
    git("checkout", "--quiet", commit);
    symlinkSync(join(checkout, "tools"), join(folder, "tools"));
    return folder;
  }

  runUp(folder: string, variables: NodeJS.ProcessEnv = {}): Promise<Result> {
    const env = { ...this.#env, KUBECONFIG: "/dev/null", ...variables };
    return attempt(join(folder, "tools/ci/stack.sh"), ["up", "staging"], { env });
  }

  remove(): void {
    rmSync(this.#home, { recursive: true });
  }
}
