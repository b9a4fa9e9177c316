import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buildProblems } from "../../../../tools/local/artifacts/requirements.cjs";
import { goFor } from "../../../../tools/local/artifacts/toolchain.ts";

const machinePath = process.env.PATH;
let bin: string;
beforeEach(() => {
  bin = mkdtempSync(path.join(tmpdir(), "toolchain-test-"));
});
afterEach(() => {
  process.env.PATH = machinePath;
  rmSync(bin, { recursive: true, force: true });
});

test("all missing programs are reported with one command that installs them, but not Go, Java and Maven", () => {
  process.env.PATH = bin;
  expect(buildProblems(path.join(bin, "new/cache"))).toContainEqual({
    cause: "Not on PATH: apt-get, dpkg-deb, tar, flock, setpriv, unshare, npm, python3, pip3",
    fix: "Run apt-get install apt dpkg tar util-linux npm python3 python3-pip",
  });
});

/** Asks for a Go on a machine that has this version, and no pip to install another one. */
function goOnMachineWith(version: string) {
  writeFileSync(path.join(bin, "go"), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
  writeFileSync(path.join(bin, "go.mod"), "module example\n\ngo 1.25.11\n");
  process.env.PATH = bin;
  return goFor({ path: "/dev/null", note: () => undefined, progress: () => undefined }, bin, bin);
}

test.each(["go1.25.11", "go1.26.0", "go2.0"])("the machine's %s builds a module for 1.25.11", async (version) => {
  expect(await goOnMachineWith(version)).toMatchObject({ program: "go" });
});

test.each(["go1.19", "go1.25.9"])("the machine's %s does not", async (version) => {
  await expect(goOnMachineWith(version)).rejects.toThrow("Go 1.25.11 or newer is not on PATH");
});
