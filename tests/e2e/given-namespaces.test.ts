/** A team that is admin in namespaces which the platform team has made, and may change none of them. With plain Pulumi. */
import { namespaces } from "../../components/contract/names.ts";
import { kubectl } from "./support/kubernetes.ts";
import { localImages } from "./support/local-images.ts";
import { User } from "./support/user.ts";

const role = "bana-data-layer-preview";
const account = "--serviceaccount=default:data-team";
const set = (path: string, value: string) => `pulumi config set --plaintext --path bana-data-layer:${path} ${value}`;
const up = "pulumi up --skip-preview";
const versions = () =>
  kubectl(["get", "namespaces", ...namespaces, "--output=jsonpath={.items[*].metadata.resourceVersion}"]);
let user: User;
let before: string;

beforeAll(async () => {
  user = new User();
  await user.checkOutInstalled();
  await user.createStack("team");
  user.copySettings("team");
  await user.type(
    "kubectl apply --filename docs/preview-role.yaml",
    "kubectl create serviceaccount data-team --namespace default",
    `kubectl create clusterrolebinding ${role} --clusterrole ${role} ${account}`,
    ...namespaces.flatMap((name) => [
      `kubectl create namespace ${name}`,
      `kubectl label namespace ${name} pod-security.kubernetes.io/enforce=restricted`,
      `kubectl create rolebinding data-team --namespace ${name} --clusterrole admin ${account}`,
    ]),
    'kubectl config set-credentials data-team --token "$(kubectl create token data-team --namespace default)"',
    "kubectl config set-context --current --user data-team",
  );
  before = await versions();
});
afterAll(async () => {
  await kubectl(["delete", "namespaces", ...namespaces, "--ignore-not-found"]);
  await kubectl(["delete", "clusterrolebinding,clusterrole", role, "--ignore-not-found"]);
  await kubectl(["delete", "serviceaccount", "data-team", "--namespace=default", "--ignore-not-found"]);
  user.remove();
});

async function failure(...lines: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await user.try(...lines);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

test("the update names the setting before it changes anything", async () => {
  expect(await failure(up)).toMatch(/nothing was changed[^]*may not patch it.*cluster\.givenNamespaces true/);
});

test("a quota that is too small is told with the size that is enough, which the namespaces get", async () => {
  await user.type(set("cluster.givenNamespaces", "true"));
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

test("with the right image the layer comes up, and goes again, without a change of the namespaces", async () => {
  await user.type(set("images.typesense", localImages()["typesense"] ?? ""), set("cluster.protect", "false"), up);
  const refused = await kubectl(["get", "events", "--all-namespaces", "--field-selector=reason=FailedCreate"]);
  expect(refused).not.toContain("exceeded quota");
  await user.type("pulumi preview --expect-no-changes", "pulumi destroy --run-program --skip-preview");
  expect(await versions()).toBe(before);
});
