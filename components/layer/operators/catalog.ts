import type { OperatorsSettings, Settings } from "../../settings/index.ts";
import * as known from "../../settings/operators.ts";
import { certManagerNamespace, operatorsNamespace, strimziNamespace } from "../../contract/names.ts";
import * as stack from "./installed.ts";

/** API groups of the operators' objects. */
export const groups = ["postgresql.cnpg.io", "barmancloud.cnpg.io", "kafka.strimzi.io", "cert-manager.io"] as const;

export type OperatorGroup = (typeof groups)[number];

/** An operator that this program can install, or use where somebody else has installed it. */
export interface Operator {
  /** Its section of the settings. */
  readonly section: keyof OperatorsSettings;
  readonly title: string;
  readonly releases: known.Releases;
  readonly group: OperatorGroup;
  /** Where this program installs it. */
  readonly namespace: string;
  /** The Deployment's name in the manifest. If there are several, the others' names begin with it. */
  readonly deployment: string;
  /** Label selectors of its Deployment in the manifest and in the Helm chart, which names it after the release. */
  readonly labels: readonly string[];
  readonly isUsed: (settings: Settings) => boolean;
  readonly isInstalled: (settings: Settings) => boolean;
}

export const cloudNativePg: Operator = {
  section: "cloudNativePg",
  title: "CloudNativePG",
  releases: known.cloudNativePgReleases,
  group: "postgresql.cnpg.io",
  namespace: operatorsNamespace,
  deployment: "cnpg-controller-manager",
  labels: ["app.kubernetes.io/name=cloudnative-pg"],
  isUsed: stack.usesCloudNativePg,
  isInstalled: stack.installsOperators,
};

export const barmanCloud: Operator = {
  section: "barmanCloud",
  title: "The Barman Cloud plugin",
  releases: known.barmanCloudReleases,
  group: "barmancloud.cnpg.io",
  namespace: operatorsNamespace,
  deployment: "barman-cloud",
  labels: ["app=barman-cloud", "app.kubernetes.io/name=plugin-barman-cloud"],
  isUsed: stack.usesBarmanCloud,
  isInstalled: stack.installsBarmanCloud,
};

export const strimzi: Operator = {
  section: "strimzi",
  title: "Strimzi",
  releases: known.strimziReleases,
  group: "kafka.strimzi.io",
  namespace: strimziNamespace,
  deployment: "strimzi-cluster-operator",
  labels: ["app=strimzi"],
  isUsed: stack.usesStrimzi,
  isInstalled: stack.installsStrimzi,
};

const certManager: Operator = {
  section: "certManager",
  title: "cert-manager",
  releases: known.certManagerReleases,
  group: "cert-manager.io",
  namespace: certManagerNamespace,
  deployment: "cert-manager",
  labels: ["app.kubernetes.io/name=cert-manager"],
  isUsed: stack.usesCertManager,
  isInstalled: stack.installsCertManager,
};

export const operators: readonly Operator[] = [cloudNativePg, barmanCloud, strimzi, certManager];
