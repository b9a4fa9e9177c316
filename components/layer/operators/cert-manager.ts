import type { NodePool, OperatorsSettings } from "../../settings/index.ts";
import { certManagerNamespace } from "../../contract/names.ts";
import { certManagerWebhooks } from "./endpoints.ts";
import type { ManifestObject } from "./manifest.ts";
import { deployment, disruptionBudget, imageIn, labeled, type OperatorPodArgs } from "./transform.ts";
import type { Webhooks } from "./webhook.ts";

export interface CertManagerArgs {
  readonly manifest: readonly ManifestObject[];
  readonly settings: OperatorsSettings["certManager"];
  /** The reference of an image of the manifest in the registry or mirror. */
  readonly image: (reference: string) => string;
  readonly pool: NodePool;
}

export const webhooksOfCertManager: Webhooks = {
  title: "cert-manager",
  port: certManagerWebhooks.ports.https,
  plural: "issuers",
  object: {
    apiVersion: "cert-manager.io/v1",
    kind: "Issuer",
    metadata: { name: "webhook-check", namespace: certManagerNamespace },
    spec: { selfSigned: {} },
  },
};

const probe = (path: string, port: string) => ({ httpGet: { path, port }, periodSeconds: 10, failureThreshold: 6 });
const metrics = probe("/metrics", "http-metrics");

const inOwnNamespace = { "--leader-election-namespace": () => certManagerNamespace };

/** Probes that the manifest's Deployments lack, and new values of their arguments. */
const changes = (
  image: CertManagerArgs["image"],
): Readonly<Record<string, Pick<OperatorPodArgs, "container" | "args">>> => ({
  "cert-manager": {
    container: { readinessProbe: probe("/livez", "http-healthz") },
    args: { ...inOwnNamespace, "--acme-http01-solver-image": image },
  },
  "cert-manager-cainjector": {
    container: { readinessProbe: metrics, livenessProbe: metrics },
    args: inOwnNamespace,
  },
});

/** The object in our namespace: the Roles and RoleBindings for leader election are in kube-system. */
const placed = (object: ManifestObject): ManifestObject =>
  object.metadata.namespace === undefined
    ? object
    : { ...object, metadata: { ...object.metadata, namespace: certManagerNamespace } };

/** The objects of cert-manager: the controller, its webhooks, and the injector of the webhooks' certificate. */
export function certManagerObjects({ manifest, settings, image, pool }: CertManagerArgs): readonly ManifestObject[] {
  const { replicas, resources } = settings;
  const objects = manifest.filter(({ kind }) => kind !== "Namespace").map(placed);
  return objects
    .flatMap((object) => {
      if (object.kind !== "Deployment") return [object];
      const pods = { image: image(imageIn(object)), replicas, resources, pool, env: {}, scratch: "16Mi" };
      return [
        deployment(object, { ...pods, ...changes(image)[object.metadata.name] }),
        ...(replicas > 1 ? [disruptionBudget(object)] : []),
      ];
    })
    .map(labeled);
}
