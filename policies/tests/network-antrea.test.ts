/** Antrea's policies, and Kubernetes' admin network policies, whose rules work in the same way. */
import type { Resource } from "../kubernetes/objects.ts";
import { records } from "./adopting.ts";
import { unknownObject, unknownText } from "./engine.ts";
import {
  admin,
  antrea,
  antreaGroup,
  custom,
  everything,
  excused,
  isolatedDirections,
  nothing,
  opensIngress,
  specsForAllPods,
} from "./engine-policies.ts";
import { app, peer, service, serviceWith } from "./network-support.ts";
import type { Json } from "./support.ts";

const [allow, drop] = [{ action: "Allow" }, { action: "Drop" }];
const applied = (entry: unknown, at?: string) => antrea({ appliedTo: [entry], ingress: [drop] }, at);
const web = { namespace: "shop", name: "web" };
const webService = service("shop", "web", 80, 8080);

test.each<[unknown, string]>([
  [{ namespaceSelector: {} }, everything],
  [{ podSelector: {} }, everything],
  [{ podSelector: app("web") }, "web"],
  [peer("shop", "db"), "db"],
  [peer("bank"), nothing],
  [{ serviceAccount: { namespace: "shop", name: "db" } }, "db"],
  [{ serviceAccount: { namespace: "shop", name: "default" } }, "web"],
  [{ serviceAccount: { namespace: "bank", name: "db" } }, nothing],
  [{ service: web }, nothing],
  [{ nodeSelector: {} }, nothing],
  [{ namespaceSelector: {}, externalEntitySelector: {} }, nothing],
  [{}, nothing],
  [{ podSelector: { app: "ledger" } }, nothing],
  [unknownObject, everything],
])("appliedTo %j excuses %j", (entry, expected) => {
  expect(excused([webService, applied(entry)])).toBe(expected);
});

test("a rule's appliedTo counts only for that rule's direction and action", () => {
  const to = (name: string) => ({ appliedTo: [{ podSelector: app(name) }] });
  const policy = antrea({
    ingress: [
      { ...allow, ...to("db") },
      { ...drop, ...to("web") },
    ],
    egress: [{ ...drop, ...to("db") }],
  });
  expect([excused([policy], "ingress"), excused([policy], "egress")]).toEqual(["web", "db"]);
  expect(excused([antrea({ ingress: [drop] })])).toBe(nothing);
});

describe("a ClusterGroup", () => {
  const others = [
    webService,
    serviceWith("shop", "manual", { selector: {}, ports: [{ port: 80 }] }),
    service("bank", "web", 80, 8080),
    antreaGroup("db", peer("shop", "db")),
    antreaGroup("web", { serviceReference: web }),
    antreaGroup("office", { ipBlocks: [{ cidr: "192.0.2.0/24" }] }),
    antreaGroup("parent", { childGroups: ["db"] }),
  ];

  test.each<[unknown, string]>([
    [peer("shop"), everything],
    [peer("bank", "web"), nothing],
    [{ podSelector: app("db") }, "db"],
    [{ serviceReference: web }, "web"],
    [{ serviceReference: { ...web, namespace: "bank" } }, nothing],
    [{ serviceReference: { ...web, name: "manual" } }, nothing],
    [{ serviceReference: { ...web, name: "missing" } }, nothing],
    [{ childGroups: ["db", "web"] }, "web db"],
    [{ childGroups: ["db", "office", "missing"] }, "db"],
    [{ childGroups: ["parent"] }, nothing],
    [{ childGroups: ["it"] }, nothing],
    [{ ipBlocks: [{ cidr: "0.0.0.0/0" }] }, nothing],
    [{ nodeSelector: {} }, nothing],
    [{}, nothing],
    [unknownObject, everything],
  ])("with %j excuses %j", (spec, expected) => {
    expect(excused([...others, antreaGroup("it", spec), applied({ group: "it" })])).toBe(expected);
  });

  test("may be one whose name is still unknown", () => {
    expect(excused([applied({ group: "it" })])).toBe(nothing);
    expect(excused([antreaGroup(unknownText, peer("shop")), applied({ group: "it" })])).toBe(everything);
  });

  test("is read with its patches", () => {
    const patch = custom("crd.antrea.io/v1beta1:ClusterGroupPatch", { podSelector: app("db") }, "it");
    expect(excused([antreaGroup("it", peer("shop")), patch, applied({ group: "it" })])).toBe("db");
  });
});

test.each<[string, Resource, string]>([
  ["in its namespace", antreaGroup("it", { podSelector: app("db") }, "shop"), "db"],
  ["for a Service", antreaGroup("it", { serviceReference: web }, "shop"), "web"],
  ["for addresses", antreaGroup("it", { ipBlocks: [{ cidr: "10.0.0.0/8" }] }, "shop"), nothing],
  ["that names its own namespace", antreaGroup("it", peer("shop", "db"), "shop"), "db"],
  ["that spans namespaces", antreaGroup("it", { namespaceSelector: {} }, "shop"), nothing],
  ["in another namespace", antreaGroup("it", { podSelector: {} }, "bank"), nothing],
  ["that is cluster-wide", antreaGroup("it", { podSelector: {} }), nothing],
])("a namespaced policy with a group %s", (_, group, expected) => {
  expect(excused([webService, group, applied({ group: "it" }, "shop")])).toBe(expected);
});

test.each([
  antreaGroup("it", peer("shop")),
  antreaGroup("it", { podSelector: {} }, "shop"),
  custom("crd.antrea.io/v1beta1:Tier", { priority: 10 }),
  custom("projectcalico.org/v3:GlobalNetworkSet", { nets: [] }),
  custom("crd.projectcalico.org/v1:HostEndpoint", { node: "a" }),
  custom("cilium.io/v2:CiliumCIDRGroup", { externalCIDRs: [] }),
])("$type creates no pods", (object) => {
  expect(records([object], { all: "mandatory" }).filter(({ type }) => type === "finding")).toEqual([]);
});

const forAll = (spec: Json, at?: string) => antrea({ appliedTo: [{ podSelector: {} }], ...spec }, at);
const dropFrom = (from: Json) => ({ ingress: [{ ...drop, from: [from] }] });

test.each<[Json, string[]]>([
  [{}, []],
  [{ ingress: [drop], egress: [{ action: "Reject" }] }, ["ingress", "egress"]],
  [{ ingress: [drop], tier: "baseline" }, ["ingress"]],
  [{ ingress: [{ ...allow, ports: [{ port: 80 }] }], egress: [{ action: "Pass" }] }, []],
  [{ ingress: [{ ...allow, from: [peer("bank")] }, drop] }, ["ingress"]],
  [{ ingress: [allow, drop] }, []],
  [{ ingress: [{ ...drop, ports: [{ port: 22 }] }] }, []],
  [{ egress: [{ ...drop, to: [{ fqdn: "*.example.com" }] }] }, []],
  [{ egress: [{ ...drop, toServices: [web] }] }, []],
  [{ egress: unknownObject }, ["egress"]],
  [dropFrom({ namespaceSelector: {} }), ["ingress"]],
  [dropFrom({ podSelector: {} }), ["ingress"]],
  [dropFrom({ ipBlock: { cidr: "0.0.0.0/0" } }), ["ingress"]],
  [dropFrom({ group: "everyone" }), ["ingress"]],
  [dropFrom({ ipBlock: { cidr: "192.0.2.7/32" } }), []],
  [dropFrom(peer("bank")), []],
  [dropFrom({ namespaces: { match: "Self" }, podSelector: {} }), []],
])("%j isolates %j", (spec, expected) => {
  expect(isolatedDirections(antreaGroup("everyone", { namespaceSelector: {} }), forAll(spec))).toEqual(expected);
});

test("dropping only the connections within a namespace isolates nothing", () => {
  expect(isolatedDirections(forAll(dropFrom({ podSelector: {} }), "shop"))).toEqual([]);
});

test.each<[Json, boolean]>([
  [{ ingress: [allow] }, true],
  [{ ingress: [allow], appliedTo: [{ podSelector: app("cache") }] }, false],
  [{ ingress: [allow], tier: "baseline" }, false],
  [{ ingress: [drop], egress: [allow] }, false],
  [{ ingress: [{ action: "Pass" }] }, false],
])("%j may stand in for a missing rule: %j", (spec, expected) => {
  expect(opensIngress(forAll(spec))).toBe(expected);
});

describe("an admin network policy", () => {
  const spec = specsForAllPods["policy.networking.k8s.io"];

  test.each<[unknown, string]>([
    [{ namespaces: peer("shop").namespaceSelector }, everything],
    [{ namespaces: peer("bank").namespaceSelector }, nothing],
    [{ pods: peer("shop", "db") }, "db"],
    [{}, nothing],
  ])("for %j excuses %j", (subject, expected) => {
    expect(excused([admin({ ...spec, subject })])).toBe(expected);
  });

  test("isolates only with a rule that denies all ports of unnamed peers", () => {
    const denying = (rule: Json) => admin({ ...spec, ingress: [], egress: [{ action: "Deny", ...rule }] });
    expect(isolatedDirections(denying({ to: [{ networks: ["0.0.0.0/0"] }] }))).toEqual(["egress"]);
    expect(isolatedDirections(denying({ to: [{ networks: ["192.0.2.7/32"] }] }))).toEqual([]);
    expect(isolatedDirections(denying({ to: [{ namespaces: {} }], ports: [{ namedPort: "ssh" }] }))).toEqual([]);
    expect(isolatedDirections(denying({ to: [{ namespaces: {} }], action: "Allow" }))).toEqual([]);
  });

  test.each([
    custom("policy.networking.k8s.io/v1alpha1:BaselineAdminNetworkPolicy", spec),
    custom("policy.networking.k8s.io/v1alpha2:ClusterNetworkPolicy", { ...spec, tier: "Baseline" }),
  ])("that is a baseline isolates, but cannot allow what a NetworkPolicy denies: $type", (policy) => {
    expect([excused([policy]), opensIngress(policy)]).toEqual([everything, false]);
  });
});
