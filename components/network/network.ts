import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../settings/index.ts";
import { commonLabels, type Namespace } from "../contract/names.ts";
import type { Flow } from "./flow.ts";
import { basePolicies, policiesFor } from "./policies.ts";

export interface NetworkArgs {
  /** The namespaces of this program. */
  readonly namespaces: readonly Namespace[];
  /** All allowed connections. Everything else is denied. */
  readonly flows: readonly Flow[];
  /** Where all pods resolve names. */
  readonly dns: Settings["cluster"]["dns"];
}

/** Default-deny network policies in our namespaces, and the policies for the allowed flows. */
export class Network extends pulumi.ComponentResource {
  constructor(name: string, args: NetworkArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Network", name, {}, opts);
    for (const policy of [...basePolicies(args.namespaces, args.dns), ...policiesFor(args.flows)]) {
      new k8s.networking.v1.NetworkPolicy(
        `${policy.namespace}-${policy.name}`,
        { metadata: { name: policy.name, namespace: policy.namespace, labels: commonLabels }, spec: policy.spec },
        { parent: this },
      );
    }
    this.registerOutputs();
  }
}
