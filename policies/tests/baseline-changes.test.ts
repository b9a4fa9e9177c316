import type { Resource } from "../kubernetes/objects.ts";
import { adopted, blocking, records } from "./adopting.ts";
import { containerWith, inShop, just, podWith } from "./checking.ts";
import { secret } from "./engine.ts";
import { app, denyAll, namespace, peer, policy, tcp, workload } from "./network-support.ts";
import { containing, resource, restrictedContainer, restrictedSpec, type Json } from "./support.ts";

const strict = { all: "mandatory", "helm-release": { controls: { "unchecked-pods": "mandatory" } } } as const;
const change = (before: Resource | Resource[], after: Resource | Resource[]) =>
  blocking([after].flat(), adopted([before].flat(), strict));

const context = (fields: Json) => podWith({ containers: [containerWith(fields)] });
const dropping = (...drop: string[]) => context({ capabilities: { drop } });
const inheriting = (ofPod: Json, ...own: Json[]) =>
  podWith({
    securityContext: { ...restrictedSpec.securityContext, ...ofPod },
    containers: own.map((each, index) => containerWith(each, `c${index}`)),
  });
const mounting = (path: string, ...mounts: (Json | undefined)[]) =>
  podWith({
    volumes: [{ name: "v", hostPath: { path } }],
    containers: mounts.map((mount, index) => ({
      ...containerWith({}, `c${index}`),
      volumeMounts: mount && [{ name: "v", ...mount }],
    })),
  });
const rule = (fields: Json, podSelector: Json = {}) => policy("shop", "in", { podSelector, ingress: [fields] });
const block = (cidr: string, ...except: string[]) => rule({ from: [{ ipBlock: { cidr, except } }] });
const labelled = (level: string) => namespace("shop", { "pod-security.kubernetes.io/enforce": level });
const [root, unconfined] = [{ runAsUser: 0 }, { seccompProfile: { type: "Unconfined" } }];

test.each([
  ["one container fewer inherits root", inheriting(root, {}, {}), inheriting(root, {}, { runAsUser: 1 })],
  ["no container inherits root", inheriting(root, {}), inheriting(root, { runAsUser: 1 })],
  ["root moves into one container", inheriting(root, {}, {}), inheriting({}, root, {})],
  [
    "a container gets a profile",
    inheriting(unconfined, {}, {}),
    inheriting(unconfined, {}, restrictedSpec.securityContext),
  ],
  ["a forbidden value goes", context({ allowPrivilegeEscalation: true }), context({ allowPrivilegeEscalation: null })],
  [
    "a capability replaces privileged",
    context({ privileged: true }),
    context({ capabilities: { drop: ["ALL"], add: ["NET_ADMIN"] } }),
  ],
  [
    "one default capability stays",
    context({ capabilities: {} }),
    context({ capabilities: { drop: ["ALL"], add: ["CHOWN"] } }),
  ],
  ["a capability is dropped", dropping(), dropping("NET_RAW")],
  ["one more capability is dropped", dropping("NET_RAW"), dropping("MKNOD", "NET_RAW")],
  ["all capabilities are dropped in lower case", dropping("NET_RAW"), dropping("all")],
  [
    "a capability is dropped beside add: [ALL]",
    context({ capabilities: { add: ["ALL"] } }),
    context({ capabilities: { add: ["ALL"], drop: ["SYS_ADMIN"] } }),
  ],
  [
    "an SELinux option goes",
    context({ seLinuxOptions: { user: "u", role: "r" } }),
    context({ seLinuxOptions: { user: "u" } }),
  ],
  ["a subfolder is mounted", mounting("/var", {}), mounting("/var/log", {})],
  ["a mount becomes read-only", mounting("/var", {}), mounting("/var", { readOnly: true })],
  ["a mount goes", mounting("/var", {}, {}), mounting("/var", {}, undefined)],
  ["a namespace gets a label", namespace("shop"), labelled("baseline")],
  ["a label gets stricter", labelled("privileged"), labelled("baseline")],
  ["a rule gets ports", rule({}), rule({ ports: tcp(8080, "http") })],
  ["a rule gets peers", rule({}), rule({ from: [peer("front")] })],
  ["a rule selects fewer pods", rule({}), rule({}, app("web"))],
  ["a peer selects fewer pods", rule({ from: [peer("front")] }), rule({ from: [peer("front", "web")] })],
  ["a range shrinks", rule({ ports: [{ port: 80, endPort: 90 }] }), rule({ ports: tcp(85) })],
  ["a block shrinks", block("10.0.0.0/8"), block("10.1.0.0/16")],
  ["a block gets an exception", block("0.0.0.0/0"), block("0.0.0.0/0", "169.254.0.0/16")],
])("a step towards the standard passes, and the step back blocks: %s", (_, wide, narrow) => {
  expect(change(wide, narrow)).toEqual([]);
  expect(change(narrow, wide)).not.toEqual([]);
});

const release = (fields: Json) =>
  resource("kubernetes:helm.sh/v3:Release", { name: "cache", chart: "redis", ...fields });
const workflow = (templates: unknown) => inShop("argoproj.io/v1alpha1:CronWorkflow", { spec: { templates } });
const step = (privileged: boolean, name = "run") => ({ name, container: { securityContext: { privileged } } });
const settings = (name: string) => inShop("core/v1:ConfigMap", { data: { PASSWORD: "hunter2" } }, name);
const tasks = (...names: string[]) =>
  inShop("batch.volcano.sh/v1alpha1:Job", {
    spec: { tasks: names.map((name) => ({ name, template: { spec: { ...restrictedSpec, hostPID: name === "a" } } })) },
  });
const autoNamed = (kind: string, name: string) =>
  inShop(`core/v1:${kind}`, { metadata: { name, annotations: { "pulumi.com/autonamed": "true" } } });
const inNamespace = (name: string) => [
  autoNamed("Namespace", name),
  workload(name, "api"),
  rule({ from: [peer(name)] }),
];
const withAccount = (name: string) => [autoNamed("ServiceAccount", name), podWith({ serviceAccountName: name })];
const migration = (name?: string) => [
  ...[
    namespace("shop"),
    denyAll("shop"),
    workload("shop", "db"),
    rule({ from: [{ podSelector: app("job") }] }, app("db")),
  ],
  inShop("batch/v1:Job", {
    metadata: { namespace: "shop", generateName: "migrate-", name },
    spec: { template: { metadata: { labels: { app: "job" } }, spec: restrictedSpec } },
  }),
];

test.each([
  ["kustomize's hash", settings("a-7g2k9bt5cf"), settings("a-m4h8d6c2tb")],
  ["a generated namespace", inNamespace("web-0a1b2c3d"), inNamespace("web-20260101")],
  ["a generated account", withAccount("dev-web-x7k"), withAccount("dev-web-q9d")],
  ["a name from the API server", migration("migrate-x7k2p"), migration("migrate-q9d4m")],
  ["a name that the preview lacks", migration("migrate-x7k2p"), migration()],
  ["a release's generated name", release({ name: "it-0a1b2c3d" }), release({ name: "it-4e5f6a7b" })],
  ["a generated name in values", release({ values: { a: "db-0a1b2c3d" } }), release({ values: { a: "db-4e5f6a7b" } })],
  ["a chart's patch version", release({ chart: "https://a/b-1.2.0.tgz" }), release({ chart: "https://a/b-1.2.1.tgz" })],
  ["the spelling of dropped capabilities", dropping("net_raw", "KILL"), dropping("CAP_KILL", "NET_RAW")],
  ["the order of pod templates", tasks("a", "b"), tasks("b", "a")],
  ["the order of unchecked items", workflow([step(true), step(false, "b")]), workflow([step(false, "b"), step(true)])],
])("a baseline holds after a change of %s", (_, before, after) => {
  expect(blocking([after].flat(), strict)).not.toEqual([]);
  expect(change(before, after)).toEqual([]);
});

test.each([
  ["runAsUser", inheriting(root, {}), inheriting(root, {}, {})],
  ["hostNamespaces", podWith({ hostPID: true }), podWith({ hostPID: true, initContainers: [containerWith({}, "b")] })],
  ["restrictedVolumes", mounting("/var/log", {}), mounting("/var/logs", {})],
  [
    "capabilities_restricted",
    context({ capabilities: {} }),
    context({ capabilities: { drop: ["ALL"], add: ["SYS_ADMIN"] } }),
  ],
  ["capabilities_restricted", dropping("NET_RAW"), context({ capabilities: { drop: ["ALL"], add: ["NET_RAW"] } })],
  ["capabilities_restricted", dropping("all"), context({ capabilities: { drop: ["ALL"], add: ["CHOWN"] } })],
  ["allow-all", rule({}), policy("shop", "in", { egress: [{}] })],
  ["plain-secrets", settings("a-7g2k9bt5cf"), [settings("a-7g2k9bt5cf"), settings("a-m4h8d6c2tb")]],
  ["plain-secrets", settings("a-production"), settings("a-playground")],
  ["unchecked-pods", workflow([step(false)]), workflow([step(true)])],
  ["unchecked-pods", workflow(secret([step(false)])), workflow(secret([step(true)]))],
  ["helm-release", release({}), release({ values: { hostPID: true } })],
  ["helm-release", release({}), release({ repositoryOpts: { repo: "https://other.example" } })],
  ["helm-release", release({ version: "1.2.0" }), release({ version: "2.0.0" })],
])("a baseline hides no further violation of %s (%#)", (control, before, after) => {
  expect(change(before, after)).toContain(control);
});

test.each([
  ["the list", { list: [{ control: "probes", until: "2020-01-31", reason: "r" }] }],
  ["an annotation", { annotations: ["probes"] }],
])("an expired exemption of %s blocks, before and after a baseline", (_, exemptions) => {
  const metadata = { name: "web", annotations: { "policies.bana/exempt-probes": "until 2020-01-31 because r" } };
  const stack = [inShop("core/v1:Pod", { metadata, spec: { containers: [restrictedContainer] } })];
  expect(adopted(stack, just("probes", {}, exemptions))).toHaveProperty("exemptions.baseline", []);
  const earlier = adopted(stack, just("probes"));
  expect(blocking(stack, earlier)).toEqual([]);
  expect(blocking(stack, just("probes", {}, { ...earlier.exemptions, ...exemptions }))).toEqual(["probes"]);
});

test("an entry of version 0.5 accepts any dropped capabilities, until it is narrowed", () => {
  const object = { namespace: "shop", kind: "Pod", name: "web", provider: "default" };
  const entry = { ...object, control: "capabilities_restricted", container: "app", value: "not set" };
  const withEntry = (stored: Json) => just("pod-security", {}, { baseline: [stored] });
  for (const pod of [dropping(), dropping("NET_RAW")]) expect(blocking([pod], withEntry(entry))).toEqual([]);
  const narrowed = { ...entry, dropped: ["NET_RAW"] };
  expect(records([dropping("NET_RAW")], withEntry(entry))).toMatchObject([{ outdated: 1, narrowed: [narrowed] }]);
  expect(records([dropping()], withEntry(narrowed))[0]).toMatchObject({
    remarks: ['The baseline accepts this only while container "app" drops NET_RAW.'],
  });
});

test("the fix names the spelling that Pod Security ignores", () => {
  expect(records([dropping("all")], just("pod-security"))[0]).toMatchObject({ fix: containing('not "all"') });
});
