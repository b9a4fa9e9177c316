import { expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { certManagerObjects } from "../../../../components/layer/operators/cert-manager.ts";
import { parseManifest } from "../../../../components/layer/operators/manifest.ts";
import type { ManifestObject } from "../../../../components/layer/operators/manifest.ts";
import { operators } from "../../../../components/settings/operators.ts";
import { planOf } from "../../../support/golden/plan.ts";

const file = path.resolve(import.meta.dirname, "../../../support/golden/operators/cert-manager.yaml");
const manifest = parseManifest(readFileSync(file, "utf8"));

const { certManager: settings } = operators.parse({});
const objectsOf = (objects: readonly ManifestObject[], replicas = settings.replicas) =>
  certManagerObjects({
    manifest: objects,
    settings: { ...settings, replicas },
    image: (reference) => `mirror/${reference}`,
    pool: { nodeSelector: {}, tolerations: [] },
  });
const objects = objectsOf(manifest);

interface Container {
  readonly image: string;
  readonly args: readonly string[];
}

const containerOf = (name: string): Container => {
  const deployment = objects.find(({ kind, metadata }) => kind === "Deployment" && metadata.name === name);
  const spec = deployment?.["spec"] as { template: { spec: { containers: [Container] } } };
  return spec.template.spec.containers[0];
};

test("everything is in cert-manager's namespace, also the leases, which the manifest has in kube-system", () => {
  const namespaces = objects.map(({ metadata: { namespace } }) => namespace);
  expect(new Set(namespaces)).toEqual(new Set([undefined, "cert-manager"]));
  for (const name of ["cert-manager", "cert-manager-cainjector"]) {
    expect(containerOf(name).args).toContain("--leader-election-namespace=cert-manager");
  }
});

test("all images are the mirror's, also that of the pods that solve ACME challenges", () => {
  expect(containerOf("cert-manager-webhook").image).toBe("mirror/quay.io/jetstack/cert-manager-webhook:v1.21.3");
  expect(containerOf("cert-manager")).toMatchObject({
    image: "mirror/quay.io/jetstack/cert-manager-controller:v1.21.3",
    args: expect.arrayContaining([
      "--acme-http01-solver-image=mirror/quay.io/jetstack/cert-manager-acmesolver:v1.21.3",
    ]) as unknown,
  });
});

test("the pods run on the nodes of their pool, whatever the manifest's node selector", () => {
  const templates = objects
    .filter(({ kind }) => kind === "Deployment")
    .map((object) => object["spec"] as { template: { spec: { nodeSelector?: object } } });
  expect(templates.map(({ template }) => template.spec.nodeSelector)).toEqual([undefined, undefined, undefined]);
});

test("all three Deployments have probes and restricted containers, and budgets if they have several pods", () => {
  for (const name of ["cert-manager", "cert-manager-cainjector", "cert-manager-webhook"]) {
    expect(containerOf(name)).toMatchObject({
      readinessProbe: { httpGet: {} },
      livenessProbe: { httpGet: {} },
      resources: { requests: { cpu: "25m" }, limits: { memory: "256Mi" } },
      securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true },
    });
  }
  const budgets = (replicas: number) =>
    objectsOf(manifest, replicas).filter(({ kind }) => kind === "PodDisruptionBudget").length;
  expect([budgets(1), budgets(2)]).toEqual([0, 3]);
});

test("a version that takes its lease in another way is refused: it would wait for rights and do nothing", () => {
  const text = JSON.stringify(manifest).replaceAll("--leader-election-namespace", "--lease-namespace");
  expect(() => objectsOf(JSON.parse(text) as ManifestObject[])).toThrow(
    /lacks the argument --leader-election-namespace/,
  );
});

test("the plugin's certificates are created after cert-manager, and deleted before it", async () => {
  const { waits } = await planOf("production", { operators: { certManager: { mode: "install" } } });
  const deployments = ["cert-manager", "cert-manager-cainjector", "cert-manager-webhook"];
  expect(waits.get("kubernetes:cert-manager.io/v1:Certificate barman-cloud-server")).toEqual(
    expect.arrayContaining(deployments),
  );
  expect(waits.get("kubernetes:apps/v1:Deployment cert-manager-webhook")).toEqual(
    expect.arrayContaining(["issuers.cert-manager.io", "cert-manager", "cert-manager-cainjector"]),
  );
});
