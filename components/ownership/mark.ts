import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { commonLabels } from "../contract/names.ts";
import { mark, type Owner } from "./state-refusals.ts";

export interface OwnershipMarkArgs {
  /** ID of the state. */
  readonly state: pulumi.Input<string>;
  /** What is left to do before the state owns the layer. */
  readonly lastSteps?: readonly pulumi.ResourceHook[];
}

/** Tells everybody who meets the cluster which Pulumi state manages its data layer. */
export class OwnershipMark extends pulumi.ComponentResource {
  constructor(name: string, { state, lastSteps = [] }: OwnershipMarkArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:OwnershipMark", name, {}, opts);
    const data: Record<keyof Owner, pulumi.Input<string>> = {
      state,
      stack: `${pulumi.getProject()}/${pulumi.getStack()}`,
    };
    new k8s.core.v1.ConfigMap(
      mark.name,
      { metadata: { ...mark, labels: commonLabels }, data },
      { parent: this, hooks: { beforeCreate: [...lastSteps] } },
    );
    this.registerOutputs();
  }
}
