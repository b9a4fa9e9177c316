import { sectionOfAlert } from "../../../contract/problems/index.ts";
import type { Settings } from "../../../settings/index.ts";
import { ofAllStores } from "../../../settings/store-names.ts";
import type { Alert } from "./alert.ts";
import { commonAlerts } from "./common.ts";
import { kafkaAlerts } from "./kafka.ts";
import { operatorAlerts } from "./operators.ts";
import { placementAlerts } from "./placement.ts";
import { postgresqlAlerts } from "./postgresql.ts";
import { redisAlerts } from "./redis.ts";
import { searchAlerts } from "./search.ts";
import { typesenseAlerts } from "./typesense.ts";

/** The alerts that a stack's settings give it, those that are off included. */
export const alertsOf = (settings: Settings, tlsExpires?: string): readonly Alert[] => [
  ...ofAllStores({
    postgresql: postgresqlAlerts(settings),
    redis: redisAlerts(settings),
    kafka: kafkaAlerts(settings),
    typesense: [...typesenseAlerts(settings), ...searchAlerts(settings)],
  }),
  ...placementAlerts(settings),
  ...operatorAlerts(settings),
  ...commonAlerts(settings, tlsExpires),
];

const rule = (runbooks: string) => (alert: Alert) => ({
  alert: alert.name,
  expr: alert.expr,
  for: alert.for,
  labels: { severity: alert.severity },
  annotations: {
    summary: alert.summary,
    description: `First: ${alert.command}`,
    runbook_url: `${runbooks}#${sectionOfAlert(alert.name)}`,
  },
});

/** A stack's alerts in the format of Prometheus' rules files, which is also that of a PrometheusRule. */
export function rulesOf(settings: Settings, tlsExpires?: string) {
  const { alerts, runbooks } = settings.monitoring;
  const on = alertsOf(settings, tlsExpires).filter(({ name }) => !alerts.off.includes(name));
  return { groups: [{ name: "bana-data-layer", rules: on.map(rule(runbooks)) }] };
}
