import * as z from "zod";
import { alertNames } from "./alert-names.ts";
import { count, duration, labelKey, labelValue, objectName, percentage } from "./fields.ts";
import { passwordVersion } from "./passwords.ts";
import { resources } from "./resources.ts";
import { nearest } from "./suggest.ts";

const labels = () => z.record(labelKey(), labelValue()).default({});

const alertName = z.string().superRefine((name, context) => {
  if (alertNames.some((known) => known === name)) return;
  const similar = nearest(name, alertNames);
  context.addIssue({
    code: "custom",
    message: `is not an alert${similar ? ` (did you mean ${similar}?)` : "; docs/monitoring.md lists all"}`,
    params: { suggestion: similar },
  });
});

const alerts = z.strictObject({
  off: z
    .array(alertName)
    .describe("Names of the alerts to disable. See docs/monitoring.md for the list of alerts")
    .default([]),
  consumerLag: count(1, 1_000_000_000)
    .describe("Threshold of `BanaKafkaConsumerLag`, in messages per consumer group and topic")
    .default(10_000),
  unreadHours: duration("hours", 1, 168)
    .describe(
      "Threshold of `BanaKafkaMessagesUnread` and of `npm run status`: hours for which a message may wait for a consumer group without members. Half of the topic's retention applies if that is shorter",
    )
    .default(24),
  connections: percentage()
    .describe("Threshold of `BanaPostgresqlConnectionsUsed`, in percent of `max_connections`")
    .default(85),
  redisMemory: percentage()
    .describe("Threshold of `BanaRedisMemoryUsed` and of `npm run status`, in percent of `redis.maxmemory`")
    .default(85),
  typesenseMemory: percentage()
    .describe("Threshold of `BanaTypesenseMemoryUsed` and of `npm run status`, in percent of a node's memory limit")
    .default(80),
  volumeDays: duration("days", 1, 30)
    .describe("Threshold of `BanaVolumeFull`: days until a volume is full, extrapolated from the last six hours")
    .default(4),
});

export const monitoring = z.strictObject({
  namespace: objectName()
    .optional()
    .describe("Namespace of your Prometheus. Setting it deploys the exporters and opens their ports to that namespace"),
  podLabels: labels().describe("Labels of the Prometheus pods that may scrape; `{}` allows the whole namespace"),
  discovery: z
    .enum(["pod-monitors", "annotations"])
    .optional()
    .describe(
      "How Prometheus finds the metrics and rules. `pod-monitors` creates PodMonitors and a PrometheusRule. `annotations` sets `prometheus.io/scrape` on Services and puts the rules in a ConfigMap. Defaults to `pod-monitors` if the cluster has the Prometheus operator's API",
    ),
  labels: labels().describe(
    "Labels by which your Prometheus selects PodMonitors and rules, such as `release: kube-prometheus-stack`",
  ),
  runbooks: z
    .string()
    .min(1, "is empty")
    .describe("Base URL of the runbook that alerts link to: your copy of docs/on-call.md")
    .default("docs/on-call.md"),
  alerts: alerts.prefault({}),
  resources: resources("each exporter", { cpu: "10m", memory: "32Mi" }, { cpu: "500m", memory: "128Mi" }),
  passwordVersion: passwordVersion("nx_metrics"),
});

export type MonitoringSettings = z.output<typeof monitoring>;

/** Monitoring that is on. */
export type MonitoringInUse = MonitoringSettings & { readonly namespace: string };

/** The settings if they name a Prometheus. */
export const monitoringInUse = (settings: MonitoringSettings): MonitoringInUse | undefined =>
  settings.namespace === undefined ? undefined : { ...settings, namespace: settings.namespace };
