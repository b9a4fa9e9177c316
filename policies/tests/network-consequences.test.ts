import type { Resource } from "../kubernetes/objects.ts";
import { records } from "./adopting.ts";
import { inShop, just } from "./checking.ts";
import { specsForAllPods } from "./engine-policies.ts";
import {
  app,
  denyAll,
  dnsRule,
  findings,
  ids,
  namespace,
  peer,
  policy,
  runRules,
  tcp,
  unknown,
  workload,
} from "./network-support.ts";
import { restrictedContainer, type Json } from "./support.ts";

const denied = [
  denyAll("shop"),
  workload("shop", "web", { ports: [{ name: "http", containerPort: 8080 }, 9090] }),
  inShop("core/v1:Service", {
    metadata: { namespace: "shop", name: "web", labels: { app: "web" } },
    spec: { selector: { app: "web" }, ports: [{ name: "front", port: 80, targetPort: "http" }] },
  }),
];
const allControls = (...more: Resource[]) => ids(findings([namespace("shop"), ...denied, ...more]));
/** Without the finding about the Service `web`, which admits nobody unless a test opens it. */
const controls = (...more: Resource[]) => allControls(...more).filter((id) => id !== "closed-service");
const admitting = (port: number | string, from: Json = peer("edge")) =>
  policy("shop", "in", { podSelector: app("web"), ingress: [{ from: [from], ports: tcp(port) }] });
const reaching = (port: number, to: Json) =>
  policy("shop", "out", { egress: [dnsRule, { to: [to], ports: tcp(port) }] });

test.each([
  [
    "networking.k8s.io/v1:Ingress",
    "ingress-backend",
    { rules: [{ http: { paths: [{ backend: { service: { name: "web", port: { name: "front" } } } }] } }] },
  ],
  [
    "gateway.networking.k8s.io/v1:HTTPRoute",
    "ingress-backend",
    { rules: [{ backendRefs: [{ name: "web", port: 80 }] }] },
  ],
  ["traefik.io/v1alpha1:IngressRoute", "ingress-backend", { routes: [{ services: [{ name: "web", port: 80 }] }] }],
  ["route.openshift.io/v1:Route", "ingress-backend", { to: { name: "web" }, port: { targetPort: "front" } }],
  [
    "monitoring.coreos.com/v1:ServiceMonitor",
    "scrape-target",
    { selector: app("web"), endpoints: [{ port: "front" }] },
  ],
  [
    "monitoring.coreos.com/v1:PodMonitor",
    "scrape-target",
    { selector: app("web"), podMetricsEndpoints: [{ port: "http" }] },
  ],
])("%s is reported as %s only if its pod port is certainly closed", (type, control, spec) => {
  const client = inShop(type, { spec });
  expect(allControls(client, admitting(9090))).toEqual([control]);
  expect(controls(client, admitting(8080))).toEqual([]);
  expect(controls(client, admitting(unknown))).toEqual([]);
  expect(controls(client, inShop("cilium.io/v2:CiliumNetworkPolicy", { spec: specsForAllPods.cilium }))).toEqual([]);
  expect(controls(inShop(type, { spec: unknown }))).toEqual([]);
  expect(findings([...denied, client])).toEqual([]);
});

describe("closed-service", () => {
  test("names a Service whose pods admit nobody on its port", () => {
    expect(findings([namespace("shop"), ...denied, admitting(9090)])).toEqual([
      "closed-service: Service shop/web points to Deployment shop/web on TCP 8080, which admits nobody: " +
        "no NetworkPolicy opens that port.",
    ]);
    expect(allControls(admitting("http"))).toEqual([]);
  });

  test("does not report a Service whose type is unknown", () => {
    const spec = { type: unknown, selector: { app: "web" }, ports: [{ port: 9090 }] };
    expect(allControls(admitting(8080), inShop("core/v1:Service", { spec }))).toEqual([]);
    expect(allControls(admitting(8080), inShop("core/v1:Service", { spec: { ...spec, type: "ClusterIP" } }))).toEqual([
      "closed-service",
    ]);
  });

  test("is advisory in a mandatory pack", () => {
    const found = records([namespace("shop"), ...denied], just("network"));
    expect(found.filter(({ type }) => type === "finding")).toMatchObject([
      { control: "closed-service", level: "advisory" },
    ]);
  });

  test("stays undecided where another engine may open the port", () => {
    const { found, undecided } = runRules([
      namespace("shop"),
      ...denied,
      inShop("cilium.io/v2:CiliumNetworkPolicy", { spec: specsForAllPods.cilium }),
    ]);
    expect(found).toEqual([]);
    expect(undecided).toEqual(["whether Deployment shop/web on TCP 8080 admits any client"]);
  });
});

describe("api-server", () => {
  const subjects = [{ kind: "ServiceAccount", namespace: "shop", name: "operator" }];
  const binding = inShop("rbac.authorization.k8s.io/v1:ClusterRoleBinding", { subjects });
  const operator = (spec: Json = {}) =>
    workload("shop", "operator", { spec: { serviceAccountName: "operator", ...spec } });
  const addresses = { ipBlock: { cidr: "10.0.0.1/32" } };

  test("needs an address and a port of the API server", () => {
    expect(controls(binding, operator(), reaching(6443, addresses))).toEqual([]);
    expect(controls(binding, operator(), reaching(5432, addresses))).toEqual(["api-server"]);
    expect(controls(binding, operator(), reaching(443, peer("default")))).toEqual(["api-server"]);
  });

  test("concerns only pods with a role and a token", () => {
    const withoutToken = { automountServiceAccountToken: false };
    const volumes = [{ projected: { sources: [{ serviceAccountToken: { path: "token" } }] } }];
    expect(controls(operator())).toEqual([]);
    expect(controls(binding, operator(withoutToken))).toEqual([]);
    expect(controls(binding, operator(), inShop("core/v1:ServiceAccount", withoutToken, "operator"))).toEqual([]);
    expect(controls(binding, operator({ ...withoutToken, volumes }))).toEqual(["api-server"]);
  });
});

describe("service-client", () => {
  const client = (value: string) =>
    workload("shop", "client", { spec: { containers: [{ ...restrictedContainer, env: [{ name: "URL", value }] }] } });

  test.each(["web:80", "http://web/api", "a:1,web.shop:80", "x://u:p@web.shop.svc.cluster.local:80"])(
    "%s needs rules",
    (value) => {
      expect(controls(client(value))).toEqual(["service-client"]);
      expect(controls(client(value), admitting(8080, peer("shop")), reaching(8080, peer("shop", "web")))).toEqual([]);
    },
  );

  test.each(["web", "web:81", "web.other:80", "http://web.shop.example.com"])(
    "%s is no Service of the stack",
    (value) => {
      expect(controls(client(value))).toEqual([]);
    },
  );
});

test.each([
  { namespaceSelector: {} },
  { namespaceSelector: {}, podSelector: app("prometheus") },
  { namespaceSelector: { matchExpressions: [{ key: "untrusted", operator: "DoesNotExist" }] } },
])("the counterpart of %j may be outside the stack", (anywhere) => {
  expect(controls(admitting(8080, anywhere))).not.toContain("counterpart");
  expect(controls(reaching(8080, anywhere))).not.toContain("counterpart");
});
