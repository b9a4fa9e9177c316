/** Updates with the level `remediate`, through the engine. The provider writes YAML files, so they need no cluster. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { KubernetesPoliciesArgs } from "../../policies.ts";
import { containing, restrictedContainer, restrictedSpec, type Json } from "../support.ts";
import { Pulumi } from "./pulumi.ts";

const program = `
  import { Provider } from "@pulumi/kubernetes/provider.js";
  import * as batch from "@pulumi/kubernetes/batch/v1/index.js";
  const provider = new Provider("main", { kubeconfig: "", renderYamlToDirectory: "rendered" });
  const spec = { template: { spec: { restartPolicy: "Never", ...JSON.parse(process.env.POD) } } };
  new batch.Job("migrate", { metadata: { name: "migrate", namespace: "shop" }, spec }, { provider });`;

let pulumi: Pulumi;
beforeEach(() => (pulumi = new Pulumi()).createProject(program));
afterEach(() => pulumi.remove());

const remediate: KubernetesPoliciesArgs = { all: "disabled", "pod-security": "remediate" };
const up = (pod: Json, config: KubernetesPoliciesArgs, ...args: string[]) =>
  pulumi.run(["up", "--yes", ...args, ...pulumi.packOptions(config)], {
    POD: JSON.stringify(pod),
    KUBECONFIG: "/dev/null",
  });
const running = (image: string) => ({ containers: [{ name: "app", image, securityContext: { runAsUser: 1000 } }] });

function rendered(): string {
  const folder = join(pulumi.directory, "rendered/1-manifest");
  return readFileSync(join(folder, readdirSync(folder)[0] ?? ""), "utf8");
}

test("a replacement, which loses its remediation, is blocked until the program sets the fields", async () => {
  expect(await up(running("app:1"), remediate)).toMatchObject({ code: 0 });
  const first = rendered();
  expect(first).toContain("RuntimeDefault");
  expect(await up(running("app:1"), remediate, "--expect-no-changes")).toMatchObject({ code: 0 });

  const blocked = await up(running("app:2"), remediate);
  expect(blocked.code).not.toBe(0);
  expect(blocked.output).toContain("Pulumi drops the remediation of an object that it replaces: Job shop/migrate");
  expect(blocked.output.match(/Fix: in the program/g)).toHaveLength(4);
  expect(rendered()).toBe(first);

  expect(await up({ ...restrictedSpec, containers: [restrictedContainer] }, remediate)).toMatchObject({ code: 0 });
});

test("without a preview such an update fails too, and the state has each violation once", async () => {
  expect(await up(running("app:1"), remediate, "--skip-preview")).toMatchObject({ code: 0 });
  const { code, output } = await up(running("app:2"), remediate, "--skip-preview");
  expect(output).toContain("Pulumi drops the remediation");
  expect(code).not.toBe(0);
  expect(await pulumi.run(["stack", "export", "--file=state.json"])).toMatchObject({ code: 0 });
  const main = join(__dirname, "../../bin/command/main.js");
  expect(await pulumi.runProgram(main, ["state.json", "--config=config.json"])).toMatchObject({
    code: 1,
    output: containing("4 mandatory findings"),
  });
});

test("a container that is accepted as root keeps its capabilities, which block", async () => {
  const initContainers = [{ name: "owner", image: "tools:1", securityContext: { runAsUser: 0 } }];
  const exemptions = [{ container: "owner", control: "runAs*", reason: "changes the owner of a volume" }];
  const config: KubernetesPoliciesArgs = {
    ...remediate,
    "pod-security": { enforcementLevel: "remediate", exemptions },
  };
  const { code, output } = await up({ ...running("app:1"), initContainers }, config, "--skip-preview");
  expect(output).toContain('(container "owner" must set securityContext.capabilities.drop=["ALL"])');
  expect(code).not.toBe(0);
});
