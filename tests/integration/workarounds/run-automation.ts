import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { cliDirectory } from "../launcher/cli-directory.ts";

/** Runs a script of this folder with the real Pulumi CLI and a new backend. Returns the JSON on the last line of its output. */
export async function runAutomation(script: string): Promise<unknown> {
  const home = mkdtempSync(path.join(tmpdir(), "workarounds-"));
  try {
    const env = {
      PATH: await cliDirectory(),
      PULUMI_HOME: home,
      TMPDIR: home,
      PULUMI_BACKEND_URL: `file://${home}`,
      PULUMI_CONFIG_PASSPHRASE: "test",
      PULUMI_SKIP_UPDATE_CHECK: "true",
    };
    const { stdout } = await promisify(execFile)(process.execPath, [path.join(import.meta.dirname, script)], { env });
    return JSON.parse(stdout.split("\n").at(-1) ?? "");
  } finally {
    rmSync(home, { recursive: true });
  }
}
