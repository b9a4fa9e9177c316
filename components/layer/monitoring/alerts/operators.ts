import type { Settings } from "../../../settings/index.ts";
import { certManagerNamespace, operatorsNamespace, strimziNamespace } from "../../../contract/names.ts";
import {
  installsCertManager,
  installsOperators,
  installsStrimzi,
  usesBarmanCloud,
  usesCloudNativePg,
} from "../../operators/installed.ts";
import { watchdog } from "../../../stores/postgresql/cloudnative-pg/endpoints.ts";
import { readyReplicas } from "../signals.ts";
import type { Alert } from "./alert.ts";

/** The Deployments whose absence applications notice only at the next failure. */
function watched(settings: Settings): readonly string[] {
  const ofPlugin = installsOperators(settings) ? operatorsNamespace : settings.operators.cloudNativePg.namespace;
  return [
    usesCloudNativePg(settings) && readyReplicas(watchdog.namespace, watchdog.pods["app.kubernetes.io/name"]),
    installsOperators(settings) && readyReplicas(operatorsNamespace, "cnpg-controller-manager"),
    // Its Helm chart puts the release's name first.
    usesCloudNativePg(settings) && usesBarmanCloud(settings) && readyReplicas(ofPlugin, ".*barman-cloud"),
    installsCertManager(settings) && readyReplicas(certManagerNamespace, "cert-manager.*"),
    installsStrimzi(settings) && readyReplicas(strimziNamespace, "strimzi-cluster-operator"),
  ].filter((signal) => signal !== false);
}

export function operatorAlerts(settings: Settings): readonly Alert[] {
  const signals = watched(settings);
  if (signals.length === 0) return [];
  return [
    {
      name: "BanaOperatorDown",
      summary: "{{ $labels.deployment }} has no ready pod: failovers, backups or renewals that need it do not happen",
      expr: `(${signals.join(" or ")}) == 0`,
      for: "5m",
      severity: "warning",
      command: "kubectl --namespace {{ $labels.namespace }} logs deployment/{{ $labels.deployment }} --tail 20",
    },
  ];
}
