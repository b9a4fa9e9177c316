import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { commonLabels } from "../../../contract/names.ts";
import { apiVersion } from "./api.ts";
import { namespace } from "./names.ts";

export interface ObjectOptions extends pulumi.CustomResourceOptions {
  /** What Pulumi's provider waits for. @default nothing */
  readonly waitFor?: string;
  readonly annotations?: Readonly<Record<string, string>>;
  /** The object that takes this one with it when it is deleted. */
  readonly owner?: k8s.apiextensions.CustomResource;
}

const ownerReference = ({ apiVersion: version, kind, metadata }: k8s.apiextensions.CustomResource) => ({
  apiVersion: version,
  kind,
  name: metadata.name,
  uid: metadata.uid,
});

/** An object of the operator's API. */
export const operatorObject = <Spec extends object>(
  kind: "Cluster" | "Database" | "Pooler",
  name: string,
  spec: Spec,
  { waitFor, annotations, owner, ...opts }: ObjectOptions,
): k8s.apiextensions.CustomResource =>
  new k8s.apiextensions.CustomResource(
    name,
    {
      apiVersion,
      kind,
      metadata: {
        name,
        namespace,
        labels: commonLabels,
        ...(owner && { ownerReferences: [ownerReference(owner)] }),
        annotations: {
          ...annotations,
          // Pulumi's default deletes pods first, and the operator would make them again as long as its object exists.
          "pulumi.com/deletionPropagationPolicy": "background",
          ...(waitFor === undefined ? { "pulumi.com/skipAwait": "true" } : { "pulumi.com/waitFor": waitFor }),
        },
      },
      spec,
    },
    opts,
  );
