/** Small objects that every store has. Each has the layer's labels, and one name in Pulumi and in the cluster. */
import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { Endpoint } from "../../contract/endpoint.ts";
import { commonLabels } from "../../contract/names.ts";

/** A namespace; or an endpoint, whose pods' labels the object gets too. */
type Place = Pick<Endpoint, "namespace"> & Partial<Endpoint>;
type Texts = pulumi.Input<Record<string, pulumi.Input<string>>>;
type Options = pulumi.CustomResourceOptions;

export function metadataOf(name: string, { namespace, pods }: Place) {
  return { name, namespace, labels: { ...commonLabels, ...pods } };
}

export const configMap = (name: string, place: Place, data: Texts, opts: Options) =>
  new k8s.core.v1.ConfigMap(name, { metadata: metadataOf(name, place), data }, opts);

export const opaqueSecret = (name: string, place: Place, stringData: Texts, opts: Options) =>
  new k8s.core.v1.Secret(name, { metadata: metadataOf(name, place), type: "Opaque", stringData }, opts);

/**
 * Lets a drain evict one of the pods at a time.
 * @param evictsUnready whether unready pods may always go. Not for a store's servers, which may still be part of its quorum
 */
export function disruptionBudget(
  metadata: ReturnType<typeof metadataOf>,
  { pods }: Endpoint,
  opts: Options,
  { evictsUnready = true } = {},
): void {
  const spec = {
    maxUnavailable: 1,
    selector: { matchLabels: pods },
    ...(evictsUnready && { unhealthyPodEvictionPolicy: "AlwaysAllow" }),
  };
  new k8s.policy.v1.PodDisruptionBudget(metadata.name, { metadata, spec }, opts);
}
