import type { Resource } from "../kubernetes/objects.ts";
import { inShop, just, usePack } from "./checking.ts";
import { resource, restrictedSpec, type Json } from "./support.ts";

const { analyze } = usePack();
const annotations = { "pulumi.com/autonamed": "true" };
const pod = (metadata: Json) => inShop("core/v1:Pod", { metadata, spec: { ...restrictedSpec, hostPID: true } });
const settings = (name: string) => inShop("core/v1:ConfigMap", { data: { PASSWORD: "hunter2" } }, name);

async function isExempted(stack: readonly Resource[], exemption: Json): Promise<boolean> {
  const config = just("pod-security", {}, { list: [{ ...exemption, reason: "r" }] });
  const found = await analyze(stack, { ...config, "plain-secrets": "mandatory", "helm-release": "mandatory" });
  return found.some(({ message }) => message.includes("Exempted (r)"));
}

test.each([
  ["Pulumi", pod({ name: "web-0a1b2c3d", annotations })],
  ["Pulumi, by the stack's pattern", pod({ name: "dev-web-x7k", annotations })],
  ["Pulumi, once the provider is known", pod({})],
  ["the API server", pod({ name: "web-x7k2p", generateName: "web-" })],
  ["kustomize", settings("web-7g2k9bt5cf")],
  ["Pulumi, for a release", resource("kubernetes:helm.sh/v3:Release", { name: "web-0a1b2c3d", chart: "a" })],
])("an exemption finds an object that is named by %s", async (_, object) => {
  expect(await isExempted([object], { name: "web" })).toBe(true);
  expect(await isExempted([object], { name: "web-*" })).toBe(true);
  expect(await isExempted([object], { name: "we" })).toBe(false);
});

test("a name that the program sets must match as it is", async () => {
  expect(await isExempted([pod({ name: "web-0a1b2c3d" })], { name: "web" })).toBe(false);
});

test("an exemption finds the objects of a namespace that Pulumi names", async () => {
  const generated = resource(
    "kubernetes:core/v1:Namespace",
    { metadata: { name: "shop-0a1b2c3d", annotations } },
    "shop",
  );
  const inside = pod({ name: "web", namespace: "shop-0a1b2c3d" });
  expect(await isExempted([generated, inside], { namespace: "shop" })).toBe(true);
  expect(await isExempted([inside], { namespace: "shop" })).toBe(false);
});
