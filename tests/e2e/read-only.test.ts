/** What no unit test proves: that a real API server lets a user with the role for previews preview a running stack. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { attempt } from "../support/command.ts";
import { kubectl } from "./support/kubernetes.ts";
import { session } from "./support/session.ts";
import { pulumiCommand } from "./support/stack.ts";

const name = "bana-data-layer-preview";
const account = ["serviceaccount", "preview", "--namespace", "default"];

/** The kubeconfig with the account as its user. */
async function kubeconfigOfAccount(): Promise<string> {
  const { cluster, stateDir } = session();
  const token = (await kubectl(["create", "token", "preview", "--namespace", "default"])).trim();
  const config = parse(readFileSync(cluster.kubeconfig, "utf8")) as { users: readonly { name: string }[] };
  const file = join(stateDir, "kubeconfig-read-only");
  const users = config.users.map((user) => ({ name: user.name, user: { token } }));
  writeFileSync(file, stringify({ ...config, users }), { mode: 0o600 });
  return file;
}

async function previewAsAccount() {
  const { command, args, options } = pulumiCommand(["preview"]);
  const env = { ...options.env, KUBECONFIG: await kubeconfigOfAccount() };
  const { code, stdout, stderr } = await attempt(command, args, { ...options, env });
  return { code, output: stdout + stderr };
}

beforeAll(async () => {
  await kubectl(["apply", "--filename", join(session().checkout, "docs", "preview-role.yaml")]);
  await kubectl(["create", ...account]);
  await kubectl(["create", "clusterrolebinding", name, `--clusterrole=${name}`, "--serviceaccount=default:preview"]);
});
afterAll(async () => {
  await kubectl(["delete", "clusterrolebinding,clusterrole", name, "--ignore-not-found"]);
  await kubectl(["delete", ...account]);
});

test("a user who may only read previews a stack, and one line names a right that is missing", async () => {
  const allowed = await previewAsAccount();
  expect(allowed).toMatchObject({ code: 0, output: expect.not.stringContaining("may not") as unknown });

  await kubectl(["delete", "clusterrolebinding", name]);
  const forbidden = await previewAsAccount();
  expect(forbidden.code).toBe(0);
  // Pulumi prints a warning when it comes, and again at the end.
  const warnings = new Set(forbidden.output.match(/This user of the cluster may not .*list nodes.*/g));
  expect(warnings.size).toBe(1);
});
