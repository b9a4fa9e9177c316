import { monitoringInUse, type Settings } from "../../settings/index.ts";
import { only, type ForeignPods } from "../../contract/endpoint.ts";
import { kafka, kafkaExporter } from "../../stores/kafka/statefulset/endpoint.ts";
import { exporter as strimziExporter, kafkaNodes } from "../../stores/kafka/strimzi/endpoints.ts";
import { targets, type TargetSettings } from "../monitoring/targets.ts";
import { usesCloudNativePg, usesStrimzi } from "../operators/installed.ts";
import { primary, replica } from "../../stores/postgresql/statefulset/endpoints.ts";
import {
  metricsInit,
  pgbouncerExporter,
  postgresqlExporter,
  replicaExporter,
} from "../../stores/postgresql/statefulset/exporters/endpoints.ts";
import { pgbouncer } from "../../stores/postgresql/statefulset/pooler/endpoint.ts";
import { redis, redisExporter } from "../../stores/redis/endpoint.ts";
import { typesense, typesenseExporter } from "../../stores/typesense/endpoint.ts";
import type { Flow } from "./flow.ts";

export type MonitoringFlowSettings = TargetSettings & Pick<Settings, "monitoring">;

/** Connections of Prometheus and the exporters; none without a Prometheus. */
export function monitoringFlows(settings: MonitoringFlowSettings): readonly Flow[] {
  const inUse = monitoringInUse(settings.monitoring);
  if (inUse === undefined) return [];
  const prometheus: ForeignPods = { foreignNamespace: inUse.namespace, pods: inUse.podLabels, ports: {} };
  return [
    ...targets(settings).map(({ name, endpoint, of }) => ({
      from: prometheus,
      to: endpoint,
      ingress: `allow-${name}-from-prometheus`,
      reason: `Prometheus scrapes the metrics of ${of}.`,
    })),
    ...(usesCloudNativePg(settings) ? [] : postgresqlExporterFlows),
    {
      from: redisExporter,
      to: only(redis, "redis"),
      egress: "allow-exporter-to-redis",
      ingress: "allow-redis-from-exporter",
      reason: "The exporters read the statistics of Redis' nodes.",
    },
    usesStrimzi(settings) ? strimziExporterFlow : kafkaExporterFlow,
    {
      from: typesenseExporter,
      to: typesense,
      egress: "allow-exporter-to-typesense",
      ingress: "allow-typesense-from-exporter",
      reason: "The exporter asks Typesense whether it is healthy.",
    },
  ];
}

const postgresqlExporterFlows: readonly Flow[] = [
  {
    from: postgresqlExporter,
    to: primary,
    egress: "allow-exporter-to-primary",
    ingress: "allow-from-exporter",
    reason: "The exporter reads the statistics of the primary.",
  },
  {
    from: replicaExporter,
    to: replica,
    egress: "allow-exporter-to-replica",
    ingress: "allow-replica-from-exporter",
    reason: "The exporter reads the statistics of the replica.",
  },
  {
    from: metricsInit,
    to: primary,
    egress: "allow-metrics-init-to-primary",
    ingress: "allow-from-metrics-init",
    reason: "The init Job of the exporters creates their role.",
  },
  {
    from: pgbouncerExporter,
    to: pgbouncer,
    egress: "allow-exporter-to-pgbouncer",
    ingress: "allow-pgbouncer-from-exporter",
    reason: "The exporter reads the statistics of the pooler.",
  },
];

const kafkaExporterFlow: Flow = {
  from: kafkaExporter,
  to: only(kafka, "internal"),
  egress: "allow-exporter-to-kafka",
  ingress: "allow-kafka-from-exporter",
  reason: "The exporter reads the state of topics and consumer groups.",
};

const strimziExporterFlow: Flow = {
  from: strimziExporter,
  to: only(kafkaNodes, "replication"),
  egress: "allow-exporter-to-kafka",
  ingress: "allow-kafka-from-exporter",
  reason: "The exporter reads the state of topics and consumer groups.",
};
