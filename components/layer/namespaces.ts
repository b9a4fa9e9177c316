import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../settings/index.ts";
import {
  certManagerNamespace,
  commonLabels,
  namespaces,
  operatorsNamespace,
  strimziNamespace,
} from "../contract/names.ts";
import type { Namespace } from "../contract/names.ts";
import { installsCertManager, installsOperators, installsStrimzi } from "./operators/installed.ts";

/** Pinned: an upgrade of the cluster must not change the rules unnoticed. */
const podSecurityVersion = "v1.34";

const podSecurityLabels = Object.fromEntries(
  ["enforce", "audit", "warn"].flatMap((mode) => [
    [`pod-security.kubernetes.io/${mode}`, "restricted"],
    [`pod-security.kubernetes.io/${mode}-version`, podSecurityVersion],
  ]),
);

/** The namespaces of the layer: BANA's, and the operators' if this program installs them. */
export const namespacesOf = (settings: Settings): readonly Namespace[] => [
  ...namespaces,
  ...operatorNamespacesOf(settings),
];

const operatorNamespacesOf = (settings: Settings): readonly Namespace[] => [
  ...(installsOperators(settings) ? [operatorsNamespace] : []),
  ...(installsStrimzi(settings) ? [strimziNamespace] : []),
  ...(installsCertManager(settings) ? [certManagerNamespace] : []),
];

/** The namespaces of this program, labeled for restricted Pod Security. */
export class Namespaces extends pulumi.ComponentResource {
  constructor(name: string, settings: Settings, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Namespaces", name, {}, opts);
    const { givenNamespaces, protect } = settings.cluster;
    for (const namespace of givenNamespaces ? operatorNamespacesOf(settings) : namespacesOf(settings)) {
      new k8s.core.v1.Namespace(
        namespace,
        { metadata: { name: namespace, labels: { ...commonLabels, ...podSecurityLabels } } },
        { parent: this, protect },
      );
    }
    this.registerOutputs();
  }
}
