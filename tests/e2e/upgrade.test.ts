/** What no other test proves: that a data layer of a released version comes over as docs/upgrade.md says, with plain Pulumi. */
import { rmSync } from "node:fs";
import { missing, none, removeApplication, startApplication, startWriting, written } from "./support/application.ts";
import { destroyCompletely } from "./support/destroyed.ts";
import { get, kubectl, type Named } from "./support/kubernetes.ts";
import { primary, replica } from "./support/postgresql.ts";
import { session } from "./support/session.ts";
import { state } from "./support/stack.ts";
import { User } from "./support/user.ts";

/** The first release. A clone needs its history: `git fetch --unshallow`. */
const released = "f1e2291";

let user: User;

const up = () =>
  user.type(
    `pulumi config set --path bana-data-layer:cluster.context ${session().cluster.context}`,
    "pulumi up --skip-preview --suppress-outputs",
  );

/** What an update must keep: passwords and volumes. */
async function kept() {
  const fields = (path: string) => `--output=jsonpath={range .items[*]}{.metadata.name} ${path}{"\\n"}{end}`;
  const own = ["--all-namespaces", "--selector=app.kubernetes.io/part-of=bana-data-layer"];
  return {
    passwords: (await kubectl(["get", "secrets", ...own, fields("{.data.password}")])).split("\n").sort(),
    volumes: (await kubectl(["get", "persistentvolumeclaims", ...own, fields("{.metadata.uid}")])).split("\n").sort(),
  };
}

const startOf = async (server: Named): Promise<number> =>
  Date.parse((await get("pod", server)).metadata.creationTimestamp);

beforeAll(async () => {
  if ((await state()).resources.length > 0) await destroyCompletely();
  user = new User();
  await user.type(`git -C '${session().checkout}' archive ${released} | tar -x`, "npm ci");
  await user.createStack("local");
  await up();
  await startApplication();
});
afterAll(async () => {
  await removeApplication();
  await user.type("pulumi destroy --run-program --skip-preview");
  user.remove();
});

test("a data layer of the first release is updated under a running application, the primary after its replica", async () => {
  const before = await kept();
  const writing = startWriting();
  await written(writing, 20, 120);

  rmSync(user.folder, { recursive: true });
  await user.checkOutInstalled();
  await up();

  await written(writing, 20, 120);
  await writing.stop();
  expect(await missing(writing.acknowledged)).toEqual(none);
  expect(await kept()).toEqual(before);
  expect(await startOf(replica)).toBeLessThan(await startOf(primary));
  await user.type("pulumi preview --expect-no-changes");
});
