import { containerWith, inShop, just, usePack } from "./checking.ts";
import { unknownObject } from "./engine.ts";
import { restrictedSpec } from "./support.ts";

const { verdicts, remediate } = usePack();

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
