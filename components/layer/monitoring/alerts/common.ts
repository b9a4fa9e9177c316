import { storeInUse, type Settings } from "../../../settings/index.ts";
import { usesSearch } from "../../../settings/search.ts";
import { usesBarmanCloud, usesCertManager, usesCloudNativePg, usesStrimzi } from "../../operators/installed.ts";
import { redisBackup } from "../../../stores/redis/endpoint.ts";
import { typesenseBackup } from "../../../stores/typesense/endpoint.ts";
import { jobBackupAge, kafka, layer, missing, ours, postgresqlInUse, volumes } from "../signals.ts";
import { expiryWarningDays } from "../../../contract/tls.ts";
import type { Alert } from "./alert.ts";

/** The age of each store's last backup, and the hours that it may have. */
function backupAges(settings: Settings): readonly (readonly [age: string, hours: number])[] {
  const { postgresql, redis, typesense } = settings;
  const jobs = storeInUse(settings.objectStore) !== undefined;
  return [
    ...(usesCloudNativePg(settings) && usesBarmanCloud(settings)
      ? [[postgresqlInUse(postgresql).archive.backupAge, postgresql.backup.maxAge] as const]
      : []),
    ...(jobs && redis.backup.enabled ? [[jobBackupAge(redisBackup), redis.backup.maxAge] as const] : []),
    ...(jobs && typesense.backup.enabled ? [[jobBackupAge(typesenseBackup), typesense.backup.maxAge] as const] : []),
  ];
}

const backupAlert = (ages: ReturnType<typeof backupAges>): Alert => ({
  name: "BanaBackupTooOld",
  summary: "The last backup of a store is {{ $value | humanizeDuration }} old, or there is none",
  expr: ages.map(([age, hours]) => `(${age}) > ${hours * 3600}`).join(" or "),
  // The first backup needs time.
  for: "1h",
  severity: "warning",
  command: "kubectl get backups,jobs --all-namespaces",
});

/**
 * When certificates end, in seconds since 1970, and the days before that by which they should have been renewed. Those that are
 * given as files have no metric.
 */
const certificates = (
  settings: Settings,
  tlsExpires: string | undefined,
): readonly (readonly [end: string, days: number])[] => [
  ...(tlsExpires === undefined
    ? []
    : [
        [
          `label_replace(vector(${Date.parse(tlsExpires) / 1000}), "name", "nx-tls", "", "")`,
          expiryWarningDays,
        ] as const,
      ]),
  ...(usesCertManager(settings)
    ? // By name: Prometheus may move the certificate's namespace to `exported_namespace`.
      [['certmanager_certificate_expiration_timestamp_seconds{name=~"barman-cloud-(client|server)"}', 10] as const]
    : []),
  ...(usesStrimzi(settings)
    ? [['strimzi_certificate_expiration_timestamp_ms{resource_namespace="nx-broker"} / 1000', 20] as const]
    : []),
];

const certificateAlert = (ends: ReturnType<typeof certificates>, { tls }: Settings): Alert => ({
  name: "BanaCertificateExpires",
  summary: "A certificate expires in {{ $value | humanizeDuration }} and has not been renewed",
  expr: ends.map(([end, days]) => `${end} - time() < ${days * 86_400}`).join(" or "),
  for: "1h",
  severity: "warning",
  command:
    tls.mode === "off"
      ? "kubectl get certificates.cert-manager.io --all-namespaces"
      : "kubectl --namespace nx-persistent get configmap nx-tls --output yaml",
});

/** What each source of metrics always has, so that its absence tells. */
const sources = (settings: Settings): readonly string[] => [
  // Without a label `cluster` of its own, as `cnpg_collector_up` has.
  usesCloudNativePg(settings) ? "cnpg_collector_collections_total" : "pg_up",
  usesCloudNativePg(settings) ? "cnpg_pgbouncer_lists_pools" : "pgbouncer_up",
  "redis_up",
  "kafka_brokers",
  "probe_success",
  ...(usesSearch(settings) ? ["bana_search_problems"] : []),
  "kube_statefulset_replicas",
];

const named = (name: string, expr: string) => `label_replace(${expr}, "metric", "${name}", "", "")`;

/** Both of PostgreSQL's exporters have `pg_up`, and one must not stand in for the other. */
const missingSource = (metric: string): string =>
  metric === "pg_up"
    ? `${named(metric, missing(metric, ', standby=""'))} or ${named(`${metric} of the replica`, missing(metric, ', standby="true"'))}`
    : named(metric, missing(metric));

/** Alerts that belong to no single store. */
export function commonAlerts(settings: Settings, tlsExpires?: string): readonly Alert[] {
  const ages = backupAges(settings);
  const ends = certificates(settings, tlsExpires);
  return [
    ...(ages.length > 0 ? [backupAlert(ages)] : []),
    {
      name: "BanaVolumeFull",
      summary: "Volume {{ $labels.persistentvolumeclaim }} is filling up: {{ $value | humanizePercentage }} is free",
      expr:
        `${volumes.free} < 0.1 or ` +
        `(${volumes.free} < 0.4 and ${volumes.fullIn(settings.monitoring.alerts.volumeDays)})`,
      for: "15m",
      severity: "warning",
      command: "kubectl --namespace {{ $labels.namespace }} get persistentvolumeclaims",
    },
    {
      name: "BanaServerNotReady",
      summary: "{{ $value }} pods of {{ $labels.statefulset }} are not ready: another loss may stop the store",
      expr:
        `kube_statefulset_replicas{${ours}} - kube_statefulset_status_replicas_ready{${ours}} > 0` +
        (usesStrimzi(settings) ? ` or ${kafka.lostNodes}` : ""),
      for: "15m",
      severity: "warning",
      command: "kubectl --namespace {{ $labels.namespace }} get pods --output wide",
    },
    {
      name: "BanaJobFailed",
      summary: "Job {{ $labels.job_name }} failed: its store may not match the configuration",
      expr:
        `kube_job_failed{${ours}, condition="true"} == 1 ` +
        `unless on (${layer}, namespace, job_name) kube_job_owner{owner_kind="CronJob"}`,
      for: "5m",
      severity: "warning",
      command: "kubectl --namespace {{ $labels.namespace }} logs job/{{ $labels.job_name }} --all-containers --tail 20",
    },
    ...(ends.length > 0 ? [certificateAlert(ends, settings)] : []),
    {
      name: "BanaMetricsMissing",
      summary: "Prometheus has no {{ $labels.metric }}: alerts that depend on it cannot fire",
      expr: sources(settings).map(missingSource).join(" or "),
      for: "10m",
      severity: "warning",
      command: "kubectl get pods --all-namespaces --selector app.kubernetes.io/part-of=bana-data-layer",
    },
  ];
}
