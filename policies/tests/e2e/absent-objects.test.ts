/** Partial updates and charts without objects, through the engine. The provider renders to a folder, not a cluster. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { containing, restrictedSpec } from "../support.ts";
import { Pulumi, type Result } from "./pulumi.ts";

const prelude = `
  import { Provider } from "@pulumi/kubernetes/provider.js";
  import * as apps from "@pulumi/kubernetes/apps/v1/index.js";
  import * as core from "@pulumi/kubernetes/core/v1/index.js";
  import * as helm from "@pulumi/kubernetes/helm/v4/index.js";
  import * as networking from "@pulumi/kubernetes/networking/v1/index.js";
  import * as random from "@pulumi/random";
  const options = { provider: new Provider("main", { kubeconfig: "", renderYamlToDirectory: "rendered" }) };
  const enforce = "pod-security.kubernetes.io/enforce";
  function application(name, replicas, pod) {
    const levels = { [enforce]: "restricted", [enforce + "-version"]: "v1.34" };
    const labels = { app: name };
    const template = { metadata: { labels }, spec: { ...${JSON.stringify(restrictedSpec)}, ...pod } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    new apps.Deployment(name, { metadata: { name, namespace: name }, spec }, options);
    return new core.Namespace(name, { metadata: { name, labels: levels } }, options);
  }`;

const config = { all: "mandatory", probes: "disabled", "read-only-root-filesystem": "disabled" } as const;
let pulumi: Pulumi;
const run = (args: readonly string[], env: Record<string, string> = {}) =>
  pulumi.run([...args, "--non-interactive", ...pulumi.packOptions(config)], { KUBECONFIG: "/dev/null", ...env });
const up = ["up", "--yes", "--skip-preview"];

/** The controls of the mandatory findings. */
function blocking({ output }: Result): readonly (string | undefined)[] {
  return [...output.matchAll(/\[mandatory\].*?Control: (\S+)/gs)].map(([, control]) => control).sort();
}

beforeEach(() => void (pulumi = new Pulumi()));
afterEach(() => pulumi.remove());

test("a partial update is judged by what exists afterwards", async () => {
  await pulumi.createProject(`${prelude}
    for (const name of process.env.CPU ? ["web", "cart"] : ["web"]) {
      const resources = { limits: { cpu: process.env.CPU ?? "1", memory: "1Gi" } };
      application(name, 1, { automountServiceAccountToken: false, resources });
      const spec = { podSelector: {}, policyTypes: ["Ingress", "Egress"] };
      new networking.NetworkPolicy(name, { metadata: { name, namespace: name }, spec }, options);
    }`);
  expect(await run(up)).toEqual({ code: 0, output: containing("5 created") });
  const updated = { code: 0, output: containing("1 updated") };
  expect(await run([...up, "--exclude", "**::cart"], { CPU: "2" })).toEqual(updated);
  expect(await run([...up, "--target", "**:Deployment::web"], { CPU: "3" })).toEqual(updated);
  const unprotected = await run(["preview", "--exclude", "**:NetworkPolicy::cart"], { CPU: "3" });
  expect(blocking(unprotected)).toEqual(["default-deny", "isolation"]);
});

describe("beside a chart that its values switch off", () => {
  const all = ["default-deny", "isolation", "pod-disruption-budget", "requests-and-limits", "service-account-token"];

  beforeEach(async () => {
    await pulumi.createProject(`${prelude}
      const shop = application("shop", 3, {});
      const password = process.env.PASSWORD && new random.RandomPassword("admin", { length: 16 }).result;
      const namespace = process.env.IN_SHOP ? shop.metadata.name : "tools";
      new helm.Chart("extras", { chart: "./extras", namespace, values: { enabled: false, password } }, options);`);
    mkdirSync(join(pulumi.directory, "extras/templates"), { recursive: true });
    pulumi.write("extras/Chart.yaml", "apiVersion: v2\nname: extras\nversion: 1.0.0\n");
    const object = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: extras}";
    pulumi.write("extras/templates/all.yaml", `{{ if .Values.enabled }}\n${object}\n{{ end }}\n`);
  });

  test("all findings block in a preview, an update and the state", async () => {
    expect(blocking(await run(["preview"], { IN_SHOP: "1" }))).toEqual(all);
    expect(blocking(await run(up))).toEqual(all);
    expect(await pulumi.run(["stack", "export", "--file=state.json"])).toMatchObject({ code: 0 });
    const command = join(__dirname, "../../bin/command/main.js");
    const ofState = await pulumi.runProgram(command, ["state.json", "--config=config.json"]);
    expect(ofState).toEqual({ code: 1, output: containing("5 mandatory findings, 0 advisory") });
  });

  test("a generated password defers only findings in the chart's namespace, and the update reports them", async () => {
    const elsewhere = await run(["preview"], { PASSWORD: "1" });
    expect(blocking(elsewhere)).toEqual(all);
    expect(elsewhere.output).toContain("Chart extras was not checked");
    const inShop = { PASSWORD: "1", IN_SHOP: "1" };
    expect(blocking(await run(["preview"], inShop))).toEqual(["service-account-token"]);
    expect(blocking(await run(up, inShop))).toEqual(all);
  });
});
