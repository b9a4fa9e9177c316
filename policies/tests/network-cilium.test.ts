import { unknownObject } from "./engine.ts";
import { cilium, everything, excused, isolatedDirections, nothing, opensIngress } from "./engine-policies.ts";
import { app } from "./network-support.ts";
import { resource, type Json } from "./support.ts";

const labelled = (key: string, value: string) => ({ matchLabels: { [key]: value } });
const expression = (key: string, operator: string, ...values: readonly string[]) => ({
  matchExpressions: [{ key, operator, values }],
});

test.each<[unknown, string]>([
  [{}, everything],
  [app("web"), "web"],
  [labelled("k8s:app", "web"), "web"],
  [labelled("any:app", "db"), "db"],
  [labelled("container:app", "web"), nothing],
  [expression("tier", "Exists"), "web"],
  [expression("app", "NotIn", "web"), "shop db"],
  [labelled("io.kubernetes.pod.namespace", "shop"), everything],
  [labelled("k8s:io.kubernetes.pod.namespace", "bank"), nothing],
  [expression("io.kubernetes.pod.namespace", "Exists"), everything],
  [expression("io.kubernetes.pod.namespace", "DoesNotExist"), nothing],
  [labelled("io.cilium.k8s.namespace.labels.team", "sales"), everything],
  [labelled("k8s:io.cilium.k8s.namespace.labels.kubernetes.io/metadata.name", "bank"), nothing],
  [labelled("io.cilium.k8s.policy.serviceaccount", "db"), "db"],
  [labelled("k8s:io.cilium.k8s.policy.serviceaccount", "ledger"), nothing],
  [labelled("io.cilium.k8s.policy.cluster", "east"), everything],
  [labelled("reserved:health", ""), nothing],
  [expression("reserved:ingress", "Exists"), nothing],
  [expression("reserved:health", "DoesNotExist"), everything],
  [expression("pod-template-hash", "Exists"), nothing],
  [unknownObject, everything],
  // Cilium or the API server rejects these.
  [undefined, nothing],
  [{ app: "ledger" }, nothing],
  [expression("app", "Equals", "ledger"), nothing],
  [expression("app", "NotIn"), nothing],
  ["app=ledger", nothing],
])("the endpointSelector %j excuses %j", (endpointSelector, expected) => {
  expect(excused([cilium({ endpointSelector, ingress: [{}] })])).toBe(expected);
});

const dns = { toPorts: [{ ports: [{ port: "53" }] }] };
const oneAddress = { toCIDR: ["192.0.2.7/32"] };
const off = { enableDefaultDeny: { ingress: false, egress: false } };

test.each<[Json, string[]]>([
  [{}, []],
  [{ ingress: [], egress: [] }, []],
  [{ ingress: [{}] }, ["ingress"]],
  [{ egressDeny: [oneAddress] }, ["egress"]],
  [{ egressDeny: [oneAddress], ...off }, []],
  [{ ingress: [{}], egress: [dns], enableDefaultDeny: { egress: false } }, ["ingress"]],
  [{ egress: [dns], enableDefaultDeny: { ingress: true, egress: true } }, ["egress"]],
  [{ egress: [dns], enableDefaultDeny: unknownObject }, ["egress"]],
  [{ egress: unknownObject }, ["egress"]],
  [{ egressDeny: [oneAddress], egress: [{ toEntities: ["all"] }] }, []],
  [{ egress: [{ toEntities: ["cluster"] }, { toEntities: ["world"] }] }, []],
  [{ egress: [{ toEntities: ["all"], ...dns }] }, ["egress"]],
  [{ ingressDeny: [{ fromEntities: ["all"] }], ...off }, ["ingress"]],
  [{ ingressDeny: [{ fromEndpoints: [{}] }], ...off }, ["ingress"]],
  [{ ingressDeny: [{ fromEndpoints: [app("scanner")] }], ...off }, []],
  [{ ingressDeny: [{ fromEntities: ["all"], ...dns }], ...off }, []],
])("%j isolates %j", (spec, expected) => {
  expect(isolatedDirections(cilium({ endpointSelector: {}, ...spec }))).toEqual(expected);
});

test("a policy for nodes excuses nothing", () => {
  expect(excused([cilium({ nodeSelector: {}, ingress: [{}] })])).toBe(nothing);
  expect(excused([cilium({ nodeSelector: {}, endpointSelector: {}, ingress: [{}] })])).toBe(nothing);
});

describe("`spec` and `specs`", () => {
  const ofWeb = { endpointSelector: app("web"), ingress: [{}] };
  const withSpecs = (specs: unknown, spec?: Json) => [
    resource("kubernetes:cilium.io/v2:CiliumNetworkPolicy", {
      metadata: { namespace: "shop", name: "a" },
      spec,
      specs,
    }),
  ];

  test("each have their own pods, directions and default", () => {
    const policy = withSpecs(
      [
        { endpointSelector: app("db"), egress: [{}] },
        { endpointSelector: {}, ingress: [dns], egress: [dns], ...off },
      ],
      ofWeb,
    );
    expect([excused(policy, "ingress"), excused(policy, "egress")]).toEqual(["web", "db"]);
  });

  test("are rejected together if one is invalid", () => {
    expect(excused(withSpecs([ofWeb]))).toBe("web");
    expect(excused(withSpecs([ofWeb, { ingress: [{}] }]))).toBe(nothing);
    expect(excused(withSpecs([ofWeb, { nodeSelector: {}, ingress: [{}] }]))).toBe(nothing);
  });

  test("may be unknown", () => {
    expect(excused(withSpecs(unknownObject))).toBe(everything);
  });
});

test.each<[Json, boolean]>([
  [{ ingress: [dns] }, true],
  [{ ingress: [dns], ...off }, true],
  [{ ingress: [dns], endpointSelector: app("cache") }, false],
  [{ egress: [dns] }, false],
  [{ ingress: [{}] }, false],
  [{ ingressDeny: [dns] }, false],
])("%j may stand in for a missing rule: %j", (spec, expected) => {
  expect(opensIngress(cilium({ endpointSelector: {}, ...spec }))).toBe(expected);
});
