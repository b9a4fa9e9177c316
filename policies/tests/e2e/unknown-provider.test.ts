/** Previews of a stack that also creates its cluster, through the engine. They need no cluster. */
import { chmodSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { containing } from "../support.ts";
import { Pulumi } from "./pulumi.ts";

const program = `
  import { Provider } from "@pulumi/kubernetes/provider.js";
  import * as apps from "@pulumi/kubernetes/apps/v1/index.js";
  import * as core from "@pulumi/kubernetes/core/v1/index.js";
  import * as networking from "@pulumi/kubernetes/networking/v1/index.js";
  import * as yaml from "@pulumi/kubernetes/yaml/v2/index.js";
  import * as random from "@pulumi/random";
  const kubeconfig = new random.RandomString("cluster", { length: 8 }).result.apply(() => "");
  const settings = process.env.CLUSTER === "new" ? { kubeconfig } : { kubeconfig: "", renderYamlToDirectory: "rendered" };
  const options = { provider: new Provider("main", settings) };
  const shop = new core.Namespace("shop", { metadata: { name: "shop" } }, options);
  const labels = { app: "web" };
  const template = { metadata: { labels }, spec: { containers: [{ name: "web", image: "web:1" }] } };
  const spec = { replicas: 3, selector: { matchLabels: labels }, template };
  const web = new apps.Deployment("web", { metadata: { namespace: shop.metadata.name }, spec }, options);
  const open = { podSelector: {}, ingress: [{}] };
  new networking.NetworkPolicy("open", { metadata: { namespace: web.metadata.namespace }, spec: open }, options);
  if (process.env.MANIFEST) new yaml.ConfigGroup("addons", { yaml: process.env.MANIFEST }, options);`;

const stackPolicies = ["network", "service-account-token", "requests-and-limits", "pod-disruption-budget"];
const config = { all: "disabled", ...Object.fromEntries(stackPolicies.map((name) => [name, "mandatory"])) };
const pulumi = new Pulumi();
const withoutCluster = { KUBECONFIG: "/dev/null" };
const main = join(__dirname, "../../bin/command/main.js");
const preview = (env: Record<string, string>, ...args: string[]) =>
  pulumi.runProgram(main, ["--preview", "--config=policies.json", ...args], { ...withoutCluster, ...env });

beforeAll(() => pulumi.createProject(program));
beforeEach(() => void pulumi.write("policies.json", JSON.stringify(config)));
afterAll(() => pulumi.remove());

test("the findings are those with a known provider, and so is the baseline", async () => {
  const findings = async (CLUSTER: string) => {
    const { code, output } = await preview({ CLUSTER });
    const lines = output.replace(/-[0-9a-f]{8}\b/g, "-*").match(/\[(mandatory|advisory)\].*/g);
    return { code, lines: lines?.sort() };
  };
  const known = await findings("old");
  expect(known.lines).toContainEqual(containing("[mandatory] NetworkPolicy shop/open-* allows connections from"));
  expect(await findings("new")).toEqual({ ...known, code: 1 });

  expect(await preview({ CLUSTER: "old" }, "--baseline")).toMatchObject({ code: 0 });
  expect(await preview({ CLUSTER: "new" })).toMatchObject({ code: 0, output: containing("findings, 0 advisory") });
});

test("manifests that Pulumi does not render are named, and --prune keeps their entries", async () => {
  const spec = { containers: [{ name: "agent", image: "agent:1" }] };
  const MANIFEST = JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "agent", namespace: "shop" },
    spec,
  });
  const baseline = () => readFileSync(join(pulumi.directory, "policies.json"), "utf8");
  const known = await preview({ MANIFEST }, "--baseline");
  expect(known).toEqual({ code: 0, output: expect.not.stringContaining("was not checked") as unknown });
  const before = baseline();
  expect(before).toContain('"name": "agent"');
  expect(await preview({ MANIFEST, CLUSTER: "new" }, "--prune")).toMatchObject({
    code: 0,
    output: containing("[advisory] ConfigGroup addons was not checked"),
  });
  expect(baseline()).toBe(before);
});

test("a pack of your own checks the inputs too", async () => {
  const own = pulumi.write(
    "own-pack",
    `#!/bin/sh\ncd "${join(__dirname, "../..")}" && exec node tests/embedded-pack.mjs\n`,
  );
  chmodSync(own, 0o755);
  const args = ["preview", "--policy-pack", own, "--policy-pack-config", "policies.json"];
  const { code, output } = await pulumi.run(args, { ...withoutCluster, CLUSTER: "new" });
  expect(output).toMatch(/NetworkPolicy shop\/open-\w+ allows connections from everyone/);
  expect(code).not.toBe(0);
});
