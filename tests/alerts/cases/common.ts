import { always, broker, type Case, days, persistent } from "../case.ts";

const volume = (metric: string) =>
  `kubelet_volume_stats_${metric}_bytes${broker('persistentvolumeclaim="data-nx-kafka-0"')}`;
const certificate = (labels: string) => `certmanager_certificate_expiration_timestamp_seconds{${labels}}`;

const volumes: readonly Case[] = [
  {
    alert: "BanaVolumeFull",
    stack: "staging",
    when: "a twentieth is left",
    series: { [volume("available")]: [80, 5], [volume("capacity")]: always(100) },
  },
  {
    alert: "BanaVolumeFull",
    stack: "staging",
    when: "the rest is used up within days",
    hours: 10,
    series: { [volume("available")]: { samples: "42-0.005x1220" }, [volume("capacity")]: { samples: "100x1220" } },
  },
  {
    alert: "BanaVolumeFull",
    stack: "staging",
    when: "a new server copies what the others have, in three hours",
    fires: false,
    hours: 16,
    series: {
      [volume("available")]: { samples: "100-0.2x360 28-0.0001x1580" },
      [volume("capacity")]: { samples: "100x1940" },
    },
  },
];

const certificates: readonly Case[] = [
  {
    alert: "BanaCertificateExpires",
    stack: "production",
    when: "Strimzi has not renewed it",
    series: {
      'strimzi_certificate_expiration_timestamp_ms{resource_namespace="nx-broker"}': [
        60 * days * 1000,
        10 * days * 1000,
      ],
    },
  },
  {
    alert: "BanaCertificateExpires",
    stack: "production",
    when: "cert-manager has not renewed it",
    series: { [certificate('namespace="cnpg-system", name="barman-cloud-client"')]: [60 * days, 5 * days] },
  },
  {
    alert: "BanaCertificateExpires",
    stack: "production",
    when: "cert-manager has not renewed it, and Prometheus has moved its namespace",
    series: {
      [certificate('namespace="cert-manager", exported_namespace="cnpg-system", name="barman-cloud-server"')]: [
        60 * days,
        5 * days,
      ],
    },
  },
  {
    alert: "BanaCertificateExpires",
    stack: "production",
    when: "cert-manager renews it in two days, fifteen before its end",
    fires: false,
    series: { [certificate('namespace="cnpg-system", name="barman-cloud-client"')]: [60 * days, 17 * days] },
  },
];

const targets = (labels = "") => ({
  [`pg_up${persistent(`instance="exporter"${labels}`)}`]: always(1),
  [`pg_up${persistent(`standby="true"${labels}`)}`]: always(1),
  [`pgbouncer_up${persistent(`instance="exporter"${labels}`)}`]: always(1),
  [`redis_up${broker(`instance="exporter"${labels}`)}`]: always(1),
  [`kafka_brokers${broker(`instance="exporter"${labels}`)}`]: always(3),
  [`probe_success{namespace="nx-search"${labels}}`]: always(1),
  [`kube_statefulset_replicas${broker(`statefulset="nx-redis"${labels}`)}`]: always(3),
});

export const commonCases: readonly Case[] = [
  ...volumes,
  ...certificates,
  {
    alert: "BanaTypesenseDown",
    stack: "staging",
    when: "it is not healthy",
    series: { 'probe_success{namespace="nx-search"}': [1, 0] },
  },
  {
    alert: "BanaBackupTooOld",
    stack: "production",
    when: "PostgreSQL's is of the day before yesterday",
    // The tests begin in 1970.
    series: {
      [`barman_cloud_cloudnative_pg_io_last_available_backup_timestamp${persistent('instance="nx-postgresql-1"')}`]: [
        0,
        -30 * 3600,
      ],
    },
  },
  {
    alert: "BanaBackupTooOld",
    stack: "production",
    when: "Redis' is of the day before yesterday",
    series: {
      [`kube_cronjob_status_last_successful_time${broker('cronjob="nx-redis-backup"')}`]: [0, -30 * 3600],
      [`kube_cronjob_created${broker('cronjob="nx-redis-backup"')}`]: always(-90 * days),
    },
  },
  {
    alert: "BanaServerNotReady",
    stack: "staging",
    when: "one of three is lost",
    series: {
      [`kube_statefulset_replicas${broker('statefulset="nx-kafka"')}`]: always(3),
      [`kube_statefulset_status_replicas_ready${broker('statefulset="nx-kafka"')}`]: [3, 2],
    },
  },
  {
    alert: "BanaJobFailed",
    stack: "staging",
    when: "a Job has no attempts left",
    series: { [`kube_job_failed${broker('job_name="nx-kafka-topics", condition="true"')}`]: [0, 1] },
  },
  {
    alert: "BanaJobFailed",
    stack: "staging",
    when: "a scheduled backup failed, which has an alert of its own",
    fires: false,
    series: {
      [`kube_job_failed${broker('job_name="nx-redis-backup-1", condition="true"')}`]: [0, 1],
      [`kube_job_owner${broker('job_name="nx-redis-backup-1", owner_kind="CronJob"')}`]: always(1),
    },
  },
  {
    alert: "BanaMetricsMissing",
    stack: "staging",
    when: "an exporter is gone",
    series: { ...targets(), [`pg_up${persistent('instance="exporter"')}`]: [1, "gone"] },
  },
  {
    alert: "BanaMetricsMissing",
    stack: "staging",
    when: "the exporter of PostgreSQL's replica is gone",
    series: { ...targets(), [`pg_up${persistent('standby="true"')}`]: [1, "gone"] },
  },
  {
    alert: "BanaMetricsMissing",
    stack: "staging",
    when: "an exporter of one of two clusters is gone",
    series: {
      ...targets(', cluster="staging"'),
      ...targets(', cluster="test"'),
      [`redis_up${broker('instance="exporter", cluster="staging"')}`]: [1, "gone"],
    },
  },
  {
    alert: "BanaMetricsMissing",
    stack: "production",
    when: "a server of PostgreSQL is replaced by another one",
    fires: false,
    series: {
      ...targets(),
      'cnpg_pgbouncer_lists_pools{namespace="nx-persistent"}': always(1),
      [`cnpg_collector_collections_total${persistent('instance="nx-postgresql-1"')}`]: [1, "gone"],
      [`cnpg_collector_collections_total${persistent('instance="nx-postgresql-2"')}`]: always(1),
    },
  },
  {
    alert: "BanaMetricsMissing",
    stack: "production",
    when: "all servers of PostgreSQL are gone",
    series: {
      ...targets(),
      'cnpg_pgbouncer_lists_pools{namespace="nx-persistent"}': always(1),
      [`cnpg_collector_collections_total${persistent('instance="nx-postgresql-1"')}`]: [1, "gone"],
    },
  },
];
