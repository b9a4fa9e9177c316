/** The upgrade from the last release, and the kubeconfigs with which its owner may go on. */
import { anotherCluster } from "./support/other-addresses.ts";
import { upgradeFrom } from "./support/release.ts";
import { describeUpgrade, kept } from "./support/upgrade.ts";
import { User } from "./support/user.ts";

const user = new User();

describeUpgrade(user, upgradeFrom("f1e2291"));

test.each([true, false])(
  "another cluster with the same context name is left alone (it has a layer: %s)",
  async (hasLayer) => {
    const other = await anotherCluster({ hasLayer });
    const there = 'KUBECONFIG="$PWD/other"';
    await user.type(`cp "$KUBECONFIG" other`, `${there} kubectl config set-cluster tunnel --server ${other.url}`);
    for (const command of ["up", "refresh --yes", "destroy"]) {
      const { code, stdout } = await user.try(`${there} pulumi ${command} --run-program --skip-preview`);
      expect(stdout).toContain("The context leads to another cluster");
      expect(code).not.toBe(0);
    }
    // Without the program, Pulumi follows the state, which the refused commands must not have changed.
    await user.type(`${there} pulumi refresh --preview-only`);
    expect(other.requestsOfProvider).toEqual([]);
  },
);

test("KUBECONFIG may be a list, with a context whose parts are in several files and have relative paths", async () => {
  const before = await kept();
  await user.type('export KUBECONFIG="$PWD/absent:$PWD/../first:$KUBECONFIG"', "pulumi preview --expect-no-changes");
  await user.type(
    "kubectl create serviceaccount deployer --namespace default",
    "kubectl create clusterrolebinding deployer --clusterrole cluster-admin --serviceaccount default:deployer",
    "kubectl create token deployer --namespace default >../token",
    "echo 'users: [{ name: deployer, user: { tokenFile: token } }]' >../first",
    "kubectl config set-context split --cluster tunnel --user deployer",
    "kubectl delete configmap shared-config --namespace nx-backend",
    "pulumi config set --path bana-data-layer:cluster.context split",
    "pulumi up --refresh --run-program --skip-preview --suppress-outputs",
    "kubectl get configmap shared-config --namespace nx-backend",
  );
  expect(await kept()).toEqual(before);
  // The state cannot name this kubeconfig, so only the program can tell whether it is the right one.
  const { stdout, stderr } = await user.try("pulumi destroy --skip-preview");
  expect(stdout + stderr).toContain("You must run with the `--run-program` flag");
});
