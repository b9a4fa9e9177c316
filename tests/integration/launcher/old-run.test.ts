/** `tools/ci/stack.sh up` with the history that the real Pulumi CLI keeps. `tests/unit/old-run.test.ts` has the other cases. */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Repository } from "../../support/repository.ts";
import { cliDirectory } from "./cli-directory.ts";

const origin = new Repository();
afterAll(() => origin.remove());

/** The Automation API needs no language plugin. */
const emptyUpdate = `
  const { LocalWorkspace } = require(${JSON.stringify(join(import.meta.dirname, "../../../node_modules/@pulumi/pulumi/automation"))});
  LocalWorkspace.selectStack({ projectName: "team", stackName: "staging", program: async () => {} }, { workDir: "." })
    .then((stack) => stack.up());`;

// The first run may build Pulumi.
test("a run is refused once a later commit was deployed", async () => {
  writeFileSync(join(origin.folder, "Pulumi.yaml"), "name: team\nruntime: nodejs\n");
  const [monday, tuesday] = [origin.commit(), origin.commit()];
  const home = join(origin.folder, "../pulumi");
  mkdirSync(home);
  const env = {
    PATH: `${await cliDirectory()}:${process.env["PATH"]}`,
    PULUMI_HOME: home,
    PULUMI_BACKEND_URL: `file://${home}`,
    PULUMI_CONFIG_PASSPHRASE: "test",
    PULUMI_SKIP_UPDATE_CHECK: "true",
  };
  const [old, newest] = [origin.checkOut(monday), origin.checkOut(tuesday)];
  const run = (cwd: string, program: string, ...args: string[]) => execFileSync(program, args, { cwd, env });
  const check = (cwd: string) => () => run(cwd, process.execPath, "tools/ci/refuse-old-run.ts", "staging");

  run(newest, "pulumi", "stack", "init", "staging");
  expect(check(old)).not.toThrow();
  run(newest, process.execPath, "--eval", emptyUpdate);
  expect(check(newest)).not.toThrow();
  expect(await origin.runUp(old, env)).toEqual({
    code: 1,
    stdout: "",
    stderr: expect.stringContaining(`later commit ${tuesday}`) as unknown,
  });
}, 3_600_000);
