import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { succeed } from "./command.ts";
import { session } from "./session.ts";
import { pulumiCommand } from "./stack.ts";

/** Deploys the tests' stack with the program of a released commit. */
export async function deployRelease(commit: string): Promise<void> {
  const cwd = mkdtempSync(join(tmpdir(), "bana-release-"));
  try {
    const install = `git -C "$0" archive ${commit} | tar -x && npm ci --prefer-offline --no-audit`;
    await succeed("sh", ["-c", install, session().checkout], { cwd });
    const { command, args, options } = pulumiCommand(["up", "--yes", "--skip-preview", "--suppress-outputs"]);
    await succeed(command, args, { ...options, cwd });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
