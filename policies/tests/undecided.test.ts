/** A verdict that the pack cannot reach is reported, whatever the reason and whichever policies are enabled. */
import type { Resource } from "../kubernetes/objects.ts";
import type { KubernetesPoliciesArgs } from "../policies.ts";
import { adopted, records } from "./adopting.ts";
import { inShop, just, podWith, usePack } from "./checking.ts";
import { unknownObject, unknownText } from "./engine.ts";
import { app, denyAll, namespace, policy, stackWithout, tcp, validStack, workload } from "./network-support.ts";
import { containing, resource, restrictedContainer, type Json } from "./support.ts";

const { analyze, verdicts } = usePack();
const unknownSpec = inShop("core/v1:Pod", { spec: unknownObject });
const unknownChart = resource("kubernetes:helm.sh/v3:Chart", { namespace: "shop", values: unknownObject });
const service = { ...inShop("core/v1:Service", {}), outputs: {} };

describe.each([
  ["an unknown spec", unknownSpec],
  ["unknown init containers", podWith({ automountServiceAccountToken: false, initContainers: unknownObject })],
  ["a list of unknown items", resource("kubernetes:core/v1:PodList", { items: unknownObject })],
  ["a chart with unknown values", unknownChart],
  ["a resource without outputs", service],
])("%s", (_, unseen) => {
  test.each(["pod-security", "image-tag", "plain-secrets", "service-account-token"] as const)(
    "is reported by %s alone",
    async (name) => {
      expect(await verdicts([unseen], just(name))).toEqual(["advisory unknown"]);
      expect(await verdicts([unseen], just(name, { unknown: "mandatory" }))).toEqual(["mandatory unknown"]);
    },
  );
});

test("what no policy can see is reported once for each level", async () => {
  const config: KubernetesPoliciesArgs = { all: "mandatory", network: "disabled" };
  expect(await verdicts([unknownSpec, unknownChart], config)).toEqual(["advisory unknown", "advisory unknown"]);
  expect(await verdicts([unknownSpec], { ...config, probes: { unknown: "mandatory" } })).toEqual([
    "advisory unknown",
    "mandatory unknown",
  ]);
});

test("a chart with objects is not reported", async () => {
  const child = { ...inShop("core/v1:ConfigMap", {}), parent: unknownChart };
  expect(await verdicts([unknownChart, child], { all: "mandatory" })).toEqual([]);
});

test("a chart with unknown values may have the missing default-deny", async () => {
  const open = [namespace("shop"), workload("shop", "web")];
  expect(await verdicts(open, just("network"))).toContain("mandatory default-deny");
  expect(await verdicts([...open, unknownChart], just("network"))).toEqual(["advisory unknown", "advisory unknown"]);
});

describe("an object that the pack cannot see", () => {
  const web = (spec: Json = {}, container: Json = {}) =>
    inShop("apps/v1:Deployment", {
      spec: {
        replicas: 2,
        selector: app("web"),
        template: {
          metadata: { labels: { app: "web" } },
          spec: { serviceAccountName: "web", containers: [{ ...restrictedContainer, ...container }], ...spec },
        },
      },
    });
  const budget = (spec: Json) => inShop("policy/v1:PodDisruptionBudget", { spec: { selector: app("web"), ...spec } });
  const variable = (name: string) => web({}, { env: [{ name, value: "web-tls" }] });
  const group = resource("kubernetes:yaml:ConfigGroup", { yaml: unknownText });
  const mixedList = resource("kubernetes:core/v1:List", { items: unknownObject });
  const podList = resource("kubernetes:core/v1:PodList", { items: unknownObject });
  const blocks = async (stack: readonly Resource[], config: KubernetesPoliciesArgs) =>
    (await analyze(stack, config)).some(({ level }) => level === "mandatory");

  test.each([
    ["requests-and-limits", web()],
    ["service-account-token", web()],
    ["pod-disruption-budget", web()],
    ["plain-secrets", variable("TLS_SECRET")],
  ] as const)("may be what %s misses, if the resource can hold its kind", async (name, object) => {
    for (const hiding of [group, unknownChart, mixedList])
      expect(await verdicts([object, hiding], just(name))).toEqual(["advisory unknown", "advisory unknown"]);
    expect(await blocks([object, podList, service], just(name))).toBe(true);
  });

  test.each([
    ["requests-and-limits", [web({}, { resources: { limits: { cpu: "0" } } })]],
    ["service-account-token", [web({ automountServiceAccountToken: true })]],
    ["service-account-token", [web(), inShop("core/v1:ServiceAccount", {})]],
    ["plain-secrets", [variable("PASSWORD")]],
  ] as const)("cannot repair every violation of %s (%#)", async (name, stack) => {
    expect(await blocks([...stack, group], just(name))).toBe(true);
  });

  test("may add the pods that a budget needs to allow an eviction", async () => {
    const config = just("pod-disruption-budget");
    const found = (spec: Json) => verdicts([web(), budget(spec), group], config);
    expect(await found({ minAvailable: 2 })).toEqual(["advisory unknown", "advisory unknown"]);
    expect(await found({ maxUnavailable: 0 })).toContain("advisory blocked-drain");
    expect(await found({ maxUnavailable: 1 })).toEqual(["advisory unknown"]);
  });
});

test("an unknown namespace is reported if it decides the standard", async () => {
  const config = just("pod-security", { level: "privileged", namespaces: { live: { level: "restricted" } } });
  expect(await verdicts([workload(unknownText, "web")], config)).toEqual(["advisory unknown"]);
});

test("an unknown minimum of an autoscaler or of a budget is reported", async () => {
  const spec = { scaleTargetRef: { kind: "Deployment", name: "web" }, minReplicas: unknownText };
  const budget = inShop("policy/v1:PodDisruptionBudget", { spec: { selector: app("web"), minAvailable: unknownText } });
  for (const other of [inShop("autoscaling/v2:HorizontalPodAutoscaler", { spec }), budget])
    expect(await verdicts([workload("shop", "web"), other], just("pod-disruption-budget"))).toEqual([
      "advisory unknown",
    ]);
});

describe("beside a baseline", () => {
  const byAddress = policy("back", "office", {
    ingress: [{ from: [{ ipBlock: { cidr: "10.0.0.0/8" } }], ports: tcp(5432) }],
  });
  const patch = resource("kubernetes:networking.k8s.io/v1:NetworkPolicyPatch", {
    metadata: { namespace: "back", name: "theirs" },
  });
  const release = resource("kubernetes:helm.sh/v3:Release", { name: "cache", namespace: "back", chart: "redis" });

  test.each<[string, Resource, string, string]>([
    ["a Helm release", release, "back-default-deny", "whether namespace back denies ingress by default"],
    ["a Helm release", release, "back-from-web", "whether the other end allows what NetworkPolicy front/to-db"],
    ["a patch", patch, "back-default-deny", "whether namespace back denies ingress by default"],
    ["a private block", byAddress, "back-from-web", "whether the other end allows what NetworkPolicy front/to-db"],
  ])("a rule that only %s may replace cannot go unnoticed (%#)", async (_, other, removed, text) => {
    const config = adopted([...validStack(), other], just("network"));
    expect(await analyze([...stackWithout(removed), other], config)).toContainEqual(
      expect.objectContaining({ level: "advisory", message: containing(text) }),
    );
  });

  test("nothing that depends on an unknown value enters it", () => {
    const stack = [namespace("shop"), workload("shop", "web"), policy("shop", "in", { podSelector: unknownObject })];
    const entries = adopted([...stack, denyAll("other"), unknownChart], just("network")).exemptions.baseline;
    expect(entries).toEqual([]);
  });

  test("an entry for `unknown` hides nothing", async () => {
    const entry = { namespace: "shop", kind: "Pod", name: "web", control: "unknown", value: "spec" };
    const config = just("pod-security", {}, { baseline: [entry] });
    expect(await verdicts([unknownSpec], config)).toEqual(["advisory unknown"]);
  });

  test("a violation that becomes unknown is not repaired, and its exemption not unused", () => {
    const withImage = (image: string) => [podWith({ containers: [{ ...restrictedContainer, image }] })];
    const list = [{ name: "other", control: "image-tag", reason: "r" }];
    const config = adopted(withImage("app"), just("image-tag", {}, { list }));
    expect(records(withImage(unknownText), config).at(-1)).toMatchObject({
      repaired: [],
      undeterminedAt: [0],
      unused: [],
    });
    expect(records(withImage("app:1"), config).at(-1)).toMatchObject({ repairedAt: [0], unused: list });
  });
});
