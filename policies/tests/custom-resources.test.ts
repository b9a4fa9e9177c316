import { adopted, blocking } from "./adopting.ts";
import { containerWith, inShop, just, usePack } from "./checking.ts";
import { unknownObject } from "./engine.ts";
import { containing, restrictedSpec, type Json } from "./support.ts";

const { analyze, verdicts, remediate } = usePack();

const template = { spec: { ...restrictedSpec, containers: [containerWith({ privileged: true })] } };

test.each([
  ["keda.sh/v1alpha1:ScaledJob", { jobTargetRef: { template } }],
  ["apps.kruise.io/v1beta1:StatefulSet", { template }],
  ["serving.knative.dev/v1:Service", { template }],
  ["batch.volcano.sh/v1alpha1:Job", { tasks: [{ template: { spec: restrictedSpec } }, { template }] }],
  ["monitoring.coreos.com/v1:Prometheus", template.spec],
  [
    "elasticsearch.k8s.elastic.co/v1:Elasticsearch",
    { nodeSets: [{ podTemplate: { spec: { initContainers: [{ securityContext: { privileged: true } }] } } }] },
  ],
  ["argoproj.io/v1alpha1:RolloutPatch", { template }],
])("a privileged container in %s blocks", async (type, spec) => {
  expect(await verdicts([inShop(type, { spec })], just("pod-security"))).toEqual(["mandatory privileged"]);
});

test("an omitted field blocks, and is remediated, only where no operator may set it", async () => {
  const spec = { template: { spec: { ...restrictedSpec, securityContext: { runAsNonRoot: true } } } };
  const [rollout, other] = [inShop("argoproj.io/v1alpha1:Rollout", { spec }), inShop("example.com/v1:App", { spec })];
  expect(await verdicts([rollout, other], just("pod-security"))).toEqual([
    "mandatory seccompProfile_restricted",
    "advisory seccompProfile_restricted",
  ]);
  expect(await remediate(rollout, { all: "remediate" })).toHaveProperty("spec.template.spec", restrictedSpec);
  expect(await remediate(other, { all: "remediate" })).toBeUndefined();
});

test.each([
  ["argoproj.io/v1alpha1:Application", {}],
  ["argoproj.io/v1alpha1:Rollout", unknownObject],
  ["helm.toolkit.fluxcd.io/v2:HelmRelease", { values: template }],
  ["postgresql.cnpg.io/v1:Pooler", { template: { spec: { containers: [{ name: "pgbouncer" }] } } }],
  ["example.com/v1:Database", { containers: ["a"] }],
])("%s is named as unchecked, and does not block", async (type, spec) => {
  expect(await verdicts([inShop(type, { spec })], { all: "mandatory", network: "disabled" })).toEqual([
    "advisory unchecked-pods",
  ]);
});

test.each([
  ["kyverno.io/v1:ClusterPolicy", { rules: [{ validate: { pattern: template } }] }],
  ["source.toolkit.fluxcd.io/v1:HelmRepository", {}],
  ["argoproj.io/v1alpha1:AppProject", {}],
])("%s creates no pods", async (type, spec) => {
  expect(await verdicts([inShop(type, { spec })], { all: "mandatory" })).toEqual([]);
});

describe("pod settings without containers", () => {
  const root = { runAsUser: 0 };
  const logs = { name: "logs", hostPath: { path: "/var/log" } };
  const agent = (spec: Json) => [inShop("example.com/v1:Agent", { spec })];

  test.each<[string, Json]>([
    ["spec.hostPID", { hostPID: true }],
    ["spec.template.spec.hostIPC", { template: { spec: { hostIPC: true } } }],
    ["spec.kafka.template.pod.securityContext.runAsUser", { kafka: { template: { pod: { securityContext: root } } } }],
    ["spec.podSecurityContext.runAsUser", { podSecurityContext: root }],
    ["spec.securityContext.runAsUser", { podSecurityContext: {}, securityContext: root }],
    ["spec.securityContext.privileged", { securityContext: { privileged: true } }],
    [
      "spec.containerSecurityContext.capabilities.add",
      { containerSecurityContext: { capabilities: { add: ["BPF"] } } },
    ],
    ["spec.sidecars[0].securityContext.runAsUser", { initContainers: [], sidecars: [{ securityContext: root }] }],
    ["spec.extraVolumes[0].hostPath", { extraVolumes: [logs] }],
    ["spec.dataDirHostPath", { dataDirHostPath: "/var/lib/agent" }],
    ["spec.traces.hostPortConfig.hostPort", { traces: { hostPortConfig: { enabled: true, hostPort: 4317 } } }],
    ["spec.storage.hostPath", { storage: logs }],
    ["spec.ports[0].hostPort", { ports: [{ port: 4317, hostPort: 4317 }] }],
    ["spec.template.spec.containers[0].securityContext.privileged", { hostNetwork: false, template }],
    ["spec.automountServiceAccountToken", { automountServiceAccountToken: true }],
  ])("%s blocks", async (path, spec) => {
    const found = await analyze(agent(spec), { ...just("pod-security"), "service-account-token": "mandatory" });
    expect(found).toMatchObject([{ level: "mandatory", message: containing(`${path}: `) }]);
  });

  test.each<[string, Json]>([
    ["monitoring.coreos.com/v1:Prometheus", { replicas: 2, hostNetwork: false, securityContext: { fsGroup: 2000 } }],
    ["kubevirt.io/v1:VirtualMachine", { template: { spec: { volumes: [{ name: "root", containerDisk: {} }] } } }],
    ["constraints.gatekeeper.sh/v1beta1:K8sPSPHostNetworkingPorts", { parameters: { hostNetwork: true } }],
    ["helm.toolkit.fluxcd.io/v2:HelmRelease", { values: { hostNetwork: true } }],
    ["example.com/v1:Agent", { exporter: { enabled: false, hostNetwork: true } }],
    ["example.com/v1:Agent", { hostPortConfig: { enabled: false, hostPort: 4317 }, server: { hostPort: "db:5432" } }],
    ["example.com/v1:Agent", { hostNetwork: false, dataDirHostPath: "", useHostPath: false }],
    ["example.com/v1:ClusterPolicy", { securityContext: root }],
    [
      "controlplane.cluster.x-k8s.io/v1beta1:KubeadmControlPlane",
      { apiServer: { extraVolumes: [{ name: "audit", hostPath: "/var/log" }] } },
    ],
  ])("%s asks for no forbidden pod", (type, spec) => {
    expect(blocking([inShop(type, { spec })], { all: "mandatory" })).toEqual([]);
  });

  test("NVIDIA's ClusterPolicy holds settings, not rules", () => {
    const spec = { driver: { securityContext: { privileged: true } } };
    expect(blocking([inShop("nvidia.com/v1:ClusterPolicy", { spec })], just("pod-security"))).toEqual(["privileged"]);
  });

  test("a volume without a name is named after its field", async () => {
    const found = await analyze(agent({ buffer: { hostPath: logs.hostPath } }), just("pod-security"));
    expect(found).toMatchObject([{ message: containing('volume "buffer"') }]);
  });

  test("a baseline accepts only the same folder of the node", () => {
    const config = adopted(agent({ dataDirHostPath: "/data" }));
    expect(blocking(agent({ dataDirHostPath: "/data" }), config)).toEqual([]);
    expect(blocking(agent({ dataDirHostPath: "/etc" }), config)).toEqual(["restrictedVolumes"]);
  });

  test("a baseline accepts them, but no more", () => {
    const spec = { hostNetwork: true, volumes: [logs] };
    const config = adopted(agent(spec));
    expect(blocking(agent(spec), config)).toEqual([]);
    expect(blocking(agent({ ...spec, securityContext: { privileged: true } }), config)).toEqual(["privileged"]);
  });
});
