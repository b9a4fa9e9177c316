import type { Resource } from "../kubernetes/objects.ts";
import { inShop, just, podWith, usePack } from "./checking.ts";
import { containing, resource, restrictedContainer, type Json } from "./support.ts";

const { analyze } = usePack();
const withVariable = (name: string, value: string, spec: Json = {}) =>
  podWith({ containers: [{ ...restrictedContainer, env: [{ name, value }] }], ...spec });
const client = withVariable("TLS_SECRET", "web-tls");
const secret = inShop("core/v1:Secret", {}, "web-tls");
const elsewhere = resource("kubernetes:core/v1:Secret", { metadata: { namespace: "edge", name: "web-tls" } });

test.each<[string, Resource[]]>([
  ["a Secret that comes later", [client, secret]],
  ["a Secret that comes first", [secret, client]],
  ["a Secret, in a ConfigMap", [inShop("core/v1:ConfigMap", { data: { dbCredentials: "web-tls" } }), secret]],
  ["a Secret with its namespace", [withVariable("TLS_SECRET", "edge/web-tls"), elsewhere]],
  ["a Certificate's Secret", [client, inShop("cert-manager.io/v1:Certificate", { spec: { secretName: "web-tls" } })]],
  ["a mounted Secret", [withVariable("TLS_SECRET", "web-tls", { volumes: [{ secret: { secretName: "web-tls" } }] })]],
])("the name of %s is no secret", async (_, stack) => {
  expect(await analyze(stack, just("plain-secrets"))).toEqual([]);
});

test.each<[string, Resource[], Json?]>([
  ["no Secret has it as its name", [client]],
  ["the Secret is in another namespace", [client, elsewhere]],
  ["it is a password", [withVariable("DB_PASSWORD", "web-tls"), secret]],
  ["the setting names lists the variable", [client, secret], { names: ["TLS_*"] }],
])("a value is a secret if %s", async (...[, stack, settings]) => {
  expect(await analyze(stack, just("plain-secrets", settings))).toMatchObject([
    { level: "mandatory", message: containing("harmlessNames") },
  ]);
});
