/** A deployer who has only the roles of docs/install.md, in namespaces that an administrator has prepared with that page's commands. */
import { namespaces } from "../../components/contract/names.ts";
import { kubectl } from "./support/kubernetes.ts";
import { localImages } from "./support/local-images.ts";
import { commandsOf, splitAt } from "../support/page.ts";
import { session } from "./support/session.ts";
import { User } from "./support/user.ts";

const [setUp, deleteVolumes] = splitAt(commandsOf("docs/install.md", "Deploy without cluster-admin"), "delete pvc");
const [preparation, useGivenNamespaces] = splitAt(setUp, "cluster.givenNamespaces");
const set = (path: string, value: string) => `pulumi config set --plaintext --path bana-data-layer:${path} ${value}`;
const up = "pulumi up --skip-preview";
const versions = () =>
  kubectl(["get", "namespaces", ...namespaces, "--output=jsonpath={.items[*].metadata.resourceVersion}"]);
let user: User;
let before: string;

beforeAll(async () => {
  user = new User();
  await user.checkOutInstalled();
  await user.createStack("staging");
  user.copySettings("staging");
  await user.type(
    "administrator=$(kubectl config view --minify --output 'jsonpath={.users[0].name}')",
    ...preparation,
    'kubectl config delete-user "$administrator"',
    // With TLS, `status` also forwards ports to the servers.
    set("tls.mode", "offered"),
    set("clients.reports.postgresql.read[0]", "public"),
  );
  before = await versions();
});
afterAll(async () => {
  await kubectl(["delete", "namespaces", ...namespaces, "bana-deployer", "--ignore-not-found"]);
  await kubectl(["delete", "clusterrolebinding", "bana-deployer", "--ignore-not-found"]);
  await kubectl([
    "delete",
    "clusterroles",
    "bana-data-layer-preview",
    "bana-data-layer-deployer",
    "--ignore-not-found",
  ]);
  user.remove();
});

async function failure(...lines: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await user.try(...lines);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

/** Runs lines that must succeed without a warning about missing rights, from the preflight checks or from Pulumi's provider. */
async function withEnoughRights(...lines: readonly string[]): Promise<string> {
  const output = await user.type("exec 2>&1", ...lines);
  expect(output).not.toMatch(/forbidden|HTTP 403|cluster may not/i);
  return output;
}

test("the deployer can read Secrets only in the six namespaces", async () => {
  const all = (await kubectl(["get", "namespaces", "--output=jsonpath={.items[*].metadata.name}"])).split(" ");
  expect(all).toContain("kube-system");
  const allowed = await user.type(
    ...all.map((name) => `if kubectl auth can-i get secrets --quiet --namespace ${name}; then echo ${name}; fi`),
  );
  expect(allowed.trim().split("\n")).toEqual([...namespaces].sort());
});

test.each([
  "get secrets --all-namespaces",
  "create rolebinding more --namespace nx-app --clusterrole admin --serviceaccount bana-deployer:deployer",
  "create clusterrolebinding more --clusterrole bana-data-layer-deployer --serviceaccount bana-deployer:deployer",
  `patch clusterrole bana-data-layer-preview --type json --patch '[{"op":"add","path":"/rules/0/resources/-","value":"secrets"}]'`,
  "create token deployer --namespace bana-deployer",
  "create job outside --namespace default --image none",
  "label namespace nx-app pod-security.kubernetes.io/enforce=privileged --overwrite",
  "delete namespace nx-app",
])("the deployer may not run kubectl %s", async (command) => {
  expect(await failure(`kubectl ${command}`)).toContain('User "system:serviceaccount:bana-deployer:deployer" cannot');
});

test("the update names the setting before it changes anything", async () => {
  expect(await failure(up)).toMatch(/nothing was changed[^]*may not patch it.*cluster\.givenNamespaces true/);
});

test("a quota that is too small is told with the size that is enough, which the namespaces get", async () => {
  await user.type(...useGivenNamespaces);
  const names = ["requests.cpu", "requests.memory", "limits.memory", "pods"];
  for (const namespace of ["nx-persistent", "nx-broker", "nx-search"]) {
    const hard = names.map((name) => `${name}=0`).join(",");
    await kubectl(["create", "quota", "team", "--namespace", namespace, `--hard=${hard}`]);
  }
  const told = await failure(up);
  const sizes = [...told.matchAll(/ResourceQuota (\S+)\/team allows 0 of (\S+), .*? need (\S+)\. Raise/g)];
  expect(sizes).toHaveLength(3 * names.length);
  for (const [, namespace = "", name = "", size] of sizes) {
    const patch = JSON.stringify({ spec: { hard: { [name]: size } } });
    await kubectl(["patch", "quota", "team", "--namespace", namespace, "--patch", patch]);
  }
});

test("a first update with a mistyped image ends with the cause, and the next one is not content either", async () => {
  const wrong = set("images.typesense", "local.bana/typesense:none");
  const cause = /StatefulSet nx-search\/nx-typesense did not roll out: pod \S+ cannot start: image \S+:none/;
  expect(await failure(wrong, up)).toMatch(cause);
  expect(await failure(up)).toMatch(cause);
});

test("with the right image the layer comes up within the quotas", async () => {
  await withEnoughRights(
    set("images.typesense", localImages()["typesense"] ?? ""),
    set("cluster.protect", "false"),
    up,
  );
  const refused = await kubectl(["get", "events", "--all-namespaces", "--field-selector=reason=FailedCreate"]);
  expect(refused).not.toContain("exceeded quota");
});

test("an update of the running layer rotates a password, and the next preview can run all its checks", async () => {
  const password = () =>
    user.type(
      "kubectl get secret nx-client-reports --namespace nx-backend --output jsonpath={.data.APP_ENV_POSTGRES_PASSWORD}",
    );
  const former = await password();
  await withEnoughRights(set("clients.reports.passwordVersion", "2"), up, "pulumi preview --expect-no-changes");
  expect(await password()).not.toBe(former);
});

test("status can run all its checks", async () => {
  const report = await withEnoughRights(`npm run status -- --context ${session().cluster.context}`);
  expect(report).toMatch(/^store +ready/m);
  expect(report).not.toContain("unknown");
});

test("the deployer destroys the layer, and the namespaces have never changed", async () => {
  await withEnoughRights("pulumi destroy --run-program --skip-preview", ...deleteVolumes);
  const kinds = "statefulsets,deployments,services,secrets,persistentvolumeclaims,networkpolicies";
  const ofLayer = "--selector=app.kubernetes.io/part-of=bana-data-layer";
  expect(await kubectl(["get", kinds, "--all-namespaces", ofLayer, "--output=name"])).toBe("");
  expect(await versions()).toBe(before);
});
