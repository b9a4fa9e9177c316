import type { NodePool, OperatorsSettings } from "../../settings/index.ts";
import { operatorsNamespace } from "../../contract/names.ts";
import { cloudNativePg } from "./endpoints.ts";
import type { ManifestObject } from "./manifest.ts";
import { deployment, disruptionBudget, labeled } from "./transform.ts";
import type { Webhooks } from "./webhook.ts";

export interface CloudNativePgArgs {
  readonly manifest: readonly ManifestObject[];
  readonly settings: OperatorsSettings["cloudNativePg"];
  readonly image: string;
  readonly pool: NodePool;
}

export const webhooksOfCloudNativePg: Webhooks = {
  title: "CloudNativePG",
  port: cloudNativePg.ports.webhook,
  plural: "clusters",
  object: {
    apiVersion: "postgresql.cnpg.io/v1",
    kind: "Cluster",
    metadata: { name: "webhook-check", namespace: operatorsNamespace },
    spec: { instances: 1, storage: { size: "1Gi" } },
  },
};

/**
 * The objects of CloudNativePG's operator, without the manifest's Namespace: ours has restricted Pod Security and
 * denies all traffic.
 */
export function cloudNativePgObjects({
  manifest,
  settings,
  image,
  pool,
}: CloudNativePgArgs): readonly ManifestObject[] {
  const objects = manifest.filter(({ kind }) => kind !== "Namespace");
  const operator = objects.find(({ kind }) => kind === "Deployment");
  return [
    ...objects.map((object) =>
      object === operator
        ? deployment(object, {
            image,
            replicas: settings.replicas,
            resources: settings.resources,
            pool,
            // The instances get their instance manager from this image.
            env: { OPERATOR_IMAGE_NAME: image },
            // If the leader is lost with the primary, the failover waits for its lease: 15 s by default.
            ...(settings.replicas > 1 && { moreArgs: ["--leader-lease-duration=10", "--leader-renew-deadline=8"] }),
            scratch: "256Mi",
          })
        : object,
    ),
    ...(operator && settings.replicas > 1 ? [disruptionBudget(operator)] : []),
  ].map(labeled);
}
