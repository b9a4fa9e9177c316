import { packPolicies } from "../policies.ts";
import { inShop, just, podWith, usePack } from "./checking.ts";
import { unknownText } from "./engine.ts";
import { denyAll, namespace, service, workload } from "./network-support.ts";
import { resource, type Json } from "./support.ts";

const { analyze, verdicts, remediate } = usePack();

const bare = {
  securityContext: {},
  containers: [{ name: "a", image: "a", env: [{ name: "PASSWORD", value: "hunter2" }] }],
};
const stack = [
  namespace("shop"),
  workload("shop", "web", { replicas: 2, spec: bare }),
  inShop("core/v1:ConfigMap", { metadata: { namespace: "shop", annotations: { "policies.bana/exempt-x": "" } } }),
  { ...resource("kubernetes:helm.sh/v3:Release", { chart: "a" }), provider: { props: { namespace: "shop" } } },
];
const activating: Readonly<Record<string, Json>> = {
  "allowed-registries": { registries: ["b"] },
  "user-namespace": { required: true },
  network: { elsewhere: "mandatory" },
  exemptions: { annotations: ["*"] },
};

test.each(packPolicies().map(({ name }) => name))("%s takes the level of the object's namespace", async (policy) => {
  const levels = async (namespaces: Json) => {
    const config = { enforcementLevel: "mandatory", namespaces, ...activating[policy] };
    return [...new Set((await analyze(stack, { all: "disabled", [policy]: config })).map(({ level }) => level))];
  };
  expect(await levels({ default: "disabled" })).toEqual(["mandatory"]);
  expect(await levels({ "sh*": "advisory" })).toEqual(["advisory"]);
  expect(await levels({ "shop*": "advisory", shop: "mandatory" })).toEqual(["mandatory"]);
  expect(await levels({ shop: { enforcementLevel: "disabled" } })).toEqual([]);
});

test("an unknown namespace takes a level only if all namespaces have it", async () => {
  const somewhere = [workload(unknownText, "web", { spec: bare })];
  const verdictsWith = (namespaces: Json) => verdicts(somewhere, just("image-tag", { namespaces }));
  expect(await verdictsWith({ "*": "advisory" })).toEqual(["advisory image-tag"]);
  expect(await verdictsWith({ "*": "disabled", shop: "mandatory" })).toEqual(["mandatory image-tag"]);
});

test("a webhook takes the level of its Service's namespace", async () => {
  const webhooks = [{ clientConfig: { service: { namespace: "shop", name: "web" } } }];
  const closed = [
    namespace("shop"),
    denyAll("shop"),
    workload("shop", "web", { ports: [8443] }),
    service("shop", "web", 443, 8443),
    resource("kubernetes:admissionregistration.k8s.io/v1:ValidatingWebhookConfiguration", { webhooks }),
  ];
  expect(await verdicts(closed, just("network", { namespaces: { shop: "advisory", default: "disabled" } }))).toEqual([
    "advisory webhook",
  ]);
});

test("an exemption of the namespace default does not cover other Namespace objects", async () => {
  const config = just("pod-security-namespace", { exemptions: [{ namespace: "default", reason: "old" }] });
  expect(await verdicts([namespace("shop")], config)).toEqual(["mandatory pod-security-namespace"]);
});

describe("remediation", () => {
  const remediated = (settings: Json, spec: Json = bare) =>
    remediate(podWith(spec), just("pod-security", { enforcementLevel: "remediate", ...settings }));

  test.each(["disabled", "advisory"])("changes nothing that is %s", async (level) => {
    expect(await remediated({ namespaces: { shop: level } })).toBeUndefined();
    expect(await remediated({ namespaces: { "*": level, shop: "mandatory" } })).toBeDefined();
    expect(await remediated({ controls: { capabilities_restricted: level } })).toHaveProperty(
      "spec.containers.0.securityContext",
      { allowPrivilegeEscalation: false },
    );
  });

  test("sets nothing that an exempted container inherits", async () => {
    const spec = { securityContext: { runAsUser: 1 }, containers: [{ name: "a" }, { name: "b" }] };
    const props = await remediated({ exemptions: [{ container: "a", reason: "traces" }] }, spec);
    expect(props).toHaveProperty("spec.securityContext", { runAsUser: 1 });
    expect(props).toHaveProperty("spec.containers.0", { name: "a" });
    expect(props).toHaveProperty(
      "spec.containers.1.securityContext",
      expect.objectContaining({ runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } }),
    );
  });
});
