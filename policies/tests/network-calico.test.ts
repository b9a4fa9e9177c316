import { unknownText } from "./engine.ts";
import { calico, custom, everything, excused, isolatedDirections, nothing, opensIngress } from "./engine-policies.ts";
import { denyAll, findings, ids, namespace, peer, policy, tcp, workload } from "./network-support.ts";
import { resource, type Json } from "./support.ts";

test.each([
  ["", everything],
  [" \t", everything],
  ["all( )", everything],
  ["!all()", nothing],
  ["app == 'web'", "web"],
  ['app=="web"', "web"],
  ["app != 'web'", "shop db"],
  ["app in {'web', \"db\",}", "web db"],
  ["app in {}", nothing],
  ["app not in {'web'}", "shop db"],
  ["app notin{'web', 'db'}", "shop"],
  ["has( tier )", "web"],
  ["!has(tier)", "shop db"],
  ["! !has(tier)", "web"],
  ["tier contains 't-e'", "web"],
  ["tier contains 'back'", nothing],
  ["tier starts with 'front'", "web"],
  ["tier startswith 'end'", nothing],
  ["tier ends with 'end'", "web"],
  ["!tier ends with 'end'", "shop db"],
  ["app == 'db' || app == 'web' && has(none)", "db"],
  ["has(none) && app == 'web' || app == 'db'", "db"],
  ["(app == 'db' || app == 'web') && has(tier)", "web"],
  ["!app == 'db' && has(app)", "web"],
  ["!(app == 'db' && has(app))", "shop web"],
  ["((app == 'db'))", "db"],
  ["app == 'x || all() || y' || app == \"it's (db)\"", nothing],
  ["has == 'x' || all == 'x' || in in {'x'} || app == 'db'", "db"],
  ["has(pod-template-hash)", "web db"],
  // Calico adds these labels to every pod.
  ["projectcalico.org/namespace == 'shop'", everything],
  ["projectcalico.org/namespace not in {'kube-system'}", everything],
  ["projectcalico.org/namespace starts with 'bank'", nothing],
  ["projectcalico.org/orchestrator == 'k8s'", everything],
  ["projectcalico.org/orchestrator == 'openstack'", nothing],
  ["projectcalico.org/serviceaccount == 'default'", "web"],
  ["has(projectcalico.org/serviceaccount)", everything],
  ["pcns.team == 'sales' && pcsa.role == 'data'", "db"],
  // Policies for host endpoints select labels that only nodes have.
  ["has(kubernetes-host)", nothing],
  ["has(node-role.kubernetes.io/control-plane)", nothing],
  ["projectcalico.org/created-by == 'calico-kube-controllers'", nothing],
  ["!has(projectcalico.org/namespace)", nothing],
])("the selector %j excuses %j", (selector, expected) => {
  expect(excused([calico({ selector })])).toBe(expected);
});

test.each([
  "app",
  "app = 'web'",
  "app == web",
  "app != 'x",
  "'x' != app",
  "app not in 'x'",
  "app not in {'x' 'y'}",
  "app not in {,}",
  "(all()",
  "all())",
  "()",
  "!",
  "all() &&",
  "all() & all()",
  "all() all()",
  "has (app)",
  "all()\n",
  "!global()",
  `${"(".repeat(100_000)}all()${")".repeat(100_000)}`,
])("an invalid selector excuses nothing (%#)", (selector) => {
  for (const field of ["selector", "namespaceSelector", "serviceAccountSelector"])
    expect(excused([calico({ [field]: selector })])).toBe(nothing);
});

test.each<[Json, string]>([
  [{ namespaceSelector: "all()" }, everything],
  [{ namespaceSelector: "has(projectcalico.org/name) && projectcalico.org/name not in {'kube-system'}" }, everything],
  [{ namespaceSelector: "kubernetes.io/metadata.name == 'shop'", selector: "app == 'db'" }, "db"],
  [{ namespaceSelector: "(team == 'sales')" }, everything],
  [{ namespaceSelector: "team ends with 'ops' || has(app)" }, nothing],
  [{ namespaceSelector: "global()" }, nothing],
  [{ serviceAccountSelector: "all()" }, everything],
  [{ serviceAccountSelector: "role == 'data'" }, "db"],
  [{ serviceAccountSelector: "role == 'ledger'" }, nothing],
  [{ serviceAccountSelector: "!has(role)" }, "shop web"],
  [{ serviceAccountSelector: "projectcalico.org/name == 'default'" }, "web"],
  [{ serviceAccountSelector: "role == 'data'", selector: "app == 'web'" }, nothing],
  [{ selector: unknownText }, everything],
  [{ selector: unknownText, namespaceSelector: "team == 'ops'" }, nothing],
  [{ selector: 1 }, nothing],
  [{ preDNAT: false }, everything],
  [{ preDNAT: true }, nothing],
  [{ doNotTrack: true }, nothing],
])("%j excuses %j", (spec, expected) => {
  expect(excused([calico(spec)])).toBe(expected);
});

test("a patch can give the account `default` a label", () => {
  const metadata = { namespace: "shop", name: "default", labels: { role: "front" } };
  const patch = resource("kubernetes:core/v1:ServiceAccountPatch", { metadata });
  expect(excused([patch, calico({ serviceAccountSelector: "role == 'front'" })])).toBe("web");
});

test("an account outside the stack may have any label", () => {
  const stack = [namespace("shop"), workload("shop", "web", { spec: { serviceAccountName: "given" } })];
  expect(
    ids(findings([...stack, calico({ serviceAccountSelector: "has(role)", types: ["Ingress", "Egress"] })])),
  ).toEqual(["default-deny"]);
});

test("a policy for nodes does not excuse pods whose controller may add labels", () => {
  const stack = [namespace("shop"), workload("shop", "web", { kind: "argoproj.io/v1alpha1:Rollout" })];
  const controls = (selector: string) => ids(findings([...stack, calico({ selector, types: ["Ingress", "Egress"] })]));
  expect(controls("has(kubernetes-host) || has(node-role.kubernetes.io/worker)")).toContain("isolation");
  expect(controls("has(rollouts-pod-template-hash)")).not.toContain("isolation");
});

test("pods outside the stack are judged by the labels that the stack selects them with", () => {
  const toCache = policy("a", "out", {
    policyTypes: ["Egress"],
    egress: [{ to: [peer("a", "cache")], ports: tcp(80) }],
  });
  const stack = [namespace("a"), workload("a", "web"), denyAll("a"), toCache];
  const controls = (selector: string) =>
    ids(findings([...stack, calico({ selector, ingress: [{ action: "Allow" }] })]));
  expect(controls("app starts with 'ca'")).not.toContain("counterpart");
  expect(controls("app starts with 'db'")).toContain("counterpart");
});

test("a namespaced policy stays in its namespace, and a staged one is not enforced", () => {
  expect(excused([calico({}, "shop")])).toBe(everything);
  expect(excused([calico({ selector: "projectcalico.org/namespace == 'shop'" }, "bank")])).toBe(nothing);
  expect(excused([custom("projectcalico.org/v3:StagedNetworkPolicy", {}, "other", "shop")])).toBe(nothing);
});

const dns = { action: "Allow", protocol: "UDP", destination: { ports: [53] } };
const [allow, deny] = [{ action: "Allow", source: {}, destination: {} }, { action: "Deny" }];
const oneAddress = { action: "Deny", destination: { nets: ["192.0.2.7/32"] } };

test.each<[Json, string[]]>([
  [{}, ["ingress"]],
  [{ ingress: [dns], egress: [] }, ["ingress"]],
  [{ egress: [dns] }, ["egress"]],
  [{ ingress: [dns], egress: [dns] }, ["ingress", "egress"]],
  [{ types: ["Ingress"], egress: [dns] }, ["ingress"]],
  [{ types: ["Ingress", "Egress"] }, ["ingress", "egress"]],
  [{ egress: [oneAddress] }, ["egress"]],
  [{ egress: [{ action: "Log" }] }, ["egress"]],
  [{ egress: [oneAddress, allow] }, []],
  [{ egress: [oneAddress, { action: "Pass" }] }, []],
  [{ egress: [{ action: "Allow", destination: { nets: ["0.0.0.0/0"] } }] }, []],
  [{ egress: [allow, deny] }, []],
  [{ egress: [deny, allow] }, ["egress"]],
  [{ egress: [{ action: unknownText }, allow] }, ["egress"]],
  [{ ingress: [{ ...deny, source: { namespaceSelector: "team != 'sales'" } }, allow] }, ["ingress"]],
  [{ ingress: [{ ...deny, source: { selector: "app == 'scanner'" } }, allow] }, []],
  [{ ingress: [{ ...deny, protocol: "TCP", destination: { ports: [22] } }, allow] }, []],
])("%j isolates %j", (spec, expected) => {
  expect(isolatedDirections(calico(spec))).toEqual(expected);
});

test("a policy that is written straight to the CRD gets no default for `types`", () => {
  const direct = custom("crd.projectcalico.org/v1:GlobalNetworkPolicy", { egress: [dns] });
  expect(isolatedDirections(direct)).toEqual(["ingress", "egress"]);
});

test("in a tier that passes by default, only a rule isolates", () => {
  const tier = (defaultAction?: string) => custom("projectcalico.org/v3:Tier", { defaultAction }, "audit");
  expect(isolatedDirections(tier(), calico({ tier: "audit", egress: [dns] }))).toEqual(["egress"]);
  expect(isolatedDirections(tier("Pass"), calico({ tier: "audit", egress: [dns] }))).toEqual([]);
  expect(isolatedDirections(tier("Pass"), calico({ tier: "audit", egress: [dns, deny] }))).toEqual(["egress"]);
  expect(isolatedDirections(calico({ tier: "kube-admin", egress: [dns] }))).toEqual([]);
});

test.each<[Json, boolean]>([
  [{ ingress: [allow] }, true],
  [{ ingress: [allow], selector: "app == 'cache'" }, false],
  [{ ingress: [allow], types: ["Egress"] }, false],
  [{ ingress: [deny, allow] }, false],
  [{ types: ["Ingress"] }, false],
  [{ ingress: [{ action: "Pass" }] }, true],
  [{ ingress: [{ action: "Pass" }], tier: "audit" }, false],
])("%j may stand in for a missing rule: %j", (spec, expected) => {
  expect(opensIngress(calico(spec))).toBe(expected);
});
