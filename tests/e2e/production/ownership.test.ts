/** A layer survives the loss of its state, or a colleague's second checkout. ../hand-made.test.ts takes over PostgreSQL's StatefulSets. */
import { readFileSync, writeFileSync } from "node:fs";
import { succeed } from "../../support/command.ts";
import { get, kubectl, type KubernetesObject } from "../support/kubernetes.ts";
import { commandsOf } from "../../support/page.ts";
import { session } from "../support/session.ts";
import { configure, pulumi, pulumiCommand, tryPulumi } from "../support/stack.ts";
import { User } from "../support/user.ts";

interface Mark extends KubernetesObject {
  readonly data: { readonly state: string; readonly stack: string };
}

const mark = () => get<Mark>("configmap", { namespace: "nx-persistent", name: "nx-data-layer" });

/** What must survive: pods and volumes by their UIDs, and the values of all Secrets. */
async function identities(): Promise<string> {
  const pods = ["get", "pods,pvc", "--all-namespaces", "--selector=app.kubernetes.io/part-of=bana-data-layer"];
  const uids = await kubectl([
    ...pods,
    '--output=jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.uid}{"\\n"}{end}',
  ]);
  const secrets = await kubectl([
    "get",
    "secrets",
    "--all-namespaces",
    '--output=jsonpath={range .items[*]}{.metadata.name} {.data}{"\\n"}{end}',
  ]);
  // Jobs run once more.
  return [
    ...uids.split("\n").filter((line) => !/-init-|-cdc-|-trial-|-store-check|-backup-/.test(line)),
    ...secrets.split("\n"),
  ]
    .sort()
    .join("\n");
}

const stack = "local-production";
let second: User;

beforeAll(async () => {
  second = new User();
  await second.checkOutInstalled();
  second.copySettings(stack);
  await second.createStack(stack);
});
afterAll(() => second.remove());

test("a state that does not know the layer is refused before anything changes, and told whose it is", async () => {
  const before = await identities();
  const { data } = await mark();
  for (const command of ["pulumi preview", "pulumi up --skip-preview"]) {
    const { code, stdout, stderr } = await second.try(command);
    expect(code).not.toBe(0);
    expect(`${stdout}${stderr}`).toContain(`It belongs to state ${data.state} of stack bana-data-layer/${stack}`);
  }
  expect(await identities()).toBe(before);
  expect((await mark()).data).toEqual(data);
});

test("it may take the layer over: nothing restarts, passwords stay, and the former state is refused", async () => {
  const before = await identities();
  const former = (await mark()).data.state;
  await second.type(...commandsOf("docs/existing-layer.md", "Take a layer over", { ID: former }));
  expect(await identities()).toBe(before);
  await second.type("pulumi preview --expect-no-changes");
  const { state } = (await mark()).data;
  expect(state).not.toBe(former);

  const configuration = readFileSync(session().configFile, "utf8");
  for (const takeOver of [undefined, state]) {
    if (takeOver !== undefined) await configure("cluster.takeOver", takeOver);
    const { code, stdout } = await tryPulumi(["preview"]);
    expect(code).not.toBe(0);
    expect(stdout).toContain("Another state manages this data layer now");
  }

  // As the message says. The other tests go on with this state.
  await pulumi("stack", "rm", "--force", "--yes", "--preserve-config");
  // It writes the stack's salt next to the project file: that must not end up in the checkout.
  const { command, args, options } = pulumiCommand(["stack", "init", stack]);
  await succeed(command, args, { ...options, cwd: second.folder });
  await pulumi("up", "--yes", "--skip-preview");
  writeFileSync(session().configFile, configuration);
  await pulumi("preview", "--expect-no-changes");
  expect(await identities()).toBe(before);
});

test("its backups stay its own when the check of the object store is made again", async () => {
  const job = ["job", "nx-postgresql-store-check", "--namespace", "nx-persistent"];
  const owner = () =>
    kubectl(["get", ...job, "--output=jsonpath={.spec.template.metadata.annotations.checksum/owner}"]);
  const before = await owner();
  expect(before).toMatch(/^[0-9a-f]{16}$/);
  await kubectl(["delete", ...job]);
  await pulumi("up", "--yes", "--skip-preview", "--refresh");
  expect(await owner()).toBe(before);
});

test("only one state has a part in each object, so that it can remove what it has declared", async () => {
  const managers = await kubectl([
    ...[
      "get",
      "statefulsets,deployments,services,configmaps,networkpolicies",
      "--all-namespaces",
      "--show-managed-fields",
    ],
    '--output=jsonpath={range .items[*]}{.metadata.managedFields[*].manager}{"\\n"}{end}',
  ]);
  const states = managers.split("\n").map((line) => line.split(" ").filter((name) => name.startsWith("pulumi")).length);
  expect(Math.max(...states)).toBe(1);
});
