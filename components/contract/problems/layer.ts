import type { ProblemKinds } from "./kind.ts";

/** The problems of pods, nodes, volumes and whatever else concerns all stores. */
export const layerProblems = {
  "not-running": {
    headline: "The cluster is not running",
    link: "docs/on-call.md#first-look",
  },
  "not-deployed": {
    headline: "The data layer is not deployed",
    link: "docs/on-call.md#first-look",
  },
  "check-failed": {
    headline: "A check could not run",
    link: "docs/on-call.md#first-look",
    quotesData: true,
  },
  "store-unhealthy": {
    headline: "A store is not healthy",
    link: "docs/on-call.md#first-look",
  },
  "service-without-pod": {
    headline: "A store's Service reaches no ready pod",
    link: "docs/on-call.md#first-look",
  },
  "login-refused": {
    headline: "A login is refused",
    link: "docs/on-call.md#a-login-is-refused",
  },
  "rotation-unfinished": {
    headline: "The applications' former credentials still work",
    link: "docs/on-call.md#a-rotation-is-unfinished",
  },
  "pods-not-ready": {
    headline: "Pods of the data layer are not ready",
    link: "docs/on-call.md#first-look",
  },
  "other-pods-not-ready": {
    headline: "Pods outside the data layer have failed or are not ready",
    link: "docs/on-call.md#first-look",
  },
  "pods-missing": {
    headline: "Workloads have too few ready pods",
    link: "docs/on-call.md#first-look",
    alert: "BanaServerNotReady",
  },
  "container-out-of-memory": {
    headline: "A container ran out of memory",
    link: "docs/on-call.md#first-look",
  },
  "job-failed": {
    headline: "A Job of the data layer has failed",
    link: "docs/on-call.md#a-failed-job",
    alert: "BanaJobFailed",
  },
  "volume-can-fill": {
    headline: "A volume can fill up",
    link: "docs/on-call.md#a-full-volume",
    alert: "BanaVolumeFull",
  },
  "volume-full": {
    headline: "A volume is full or almost full",
    link: "docs/on-call.md#a-full-volume",
    explainsOthers: true,
  },
  "nodes-unknown": {
    headline: "The nodes could not be listed",
    link: "docs/on-call.md#a-lost-node",
  },
  "policies-not-enforced": {
    headline: "The cluster does not enforce NetworkPolicies",
    link: "docs/clusters.md#network-policies",
  },
  "policies-untested": {
    headline: "It is unknown whether NetworkPolicies are enforced",
    link: "docs/clusters.md#network-policies",
  },
  "node-lost": {
    headline: "A node is lost",
    link: "docs/on-call.md#a-lost-node",
    explainsOthers: true,
  },
  "node-cordoned": {
    headline: "Pods are waiting for a cordoned node",
    link: "docs/placement.md#drains",
  },
  "drain-stuck": {
    headline: "The drain of PostgreSQL's primary cannot end",
    link: "docs/placement.md#drains",
  },
  "single-point-of-failure": {
    headline: "A store depends on one node or zone",
    link: "docs/on-call.md#pods-share-a-node",
    alert: "BanaSinglePointOfFailure",
  },
  "operator-unhealthy": {
    headline: "A resource of an operator is not healthy",
    link: "docs/on-call.md#an-operator-or-the-watchdog-is-down",
    alert: "BanaOperatorDown",
  },
  "backup-overdue": {
    headline: "A backup has failed or is overdue",
    link: "docs/on-call.md#backups-are-too-old",
    alert: "BanaBackupTooOld",
  },
  "update-running": {
    headline: "An update is running",
    link: "docs/on-call.md#a-stuck-update",
  },
  "update-unfinished": {
    headline: "The first update is unfinished",
    link: "docs/on-call.md#a-stuck-update",
  },
  drift: {
    headline: "Objects differ from the stack",
    link: "docs/operations.md#drift",
  },
  "tls-step-unfinished": {
    headline: "A step of tls.mode is unfinished",
    link: "docs/on-call.md#an-unfinished-tls-step",
  },
  "certificates-unknown": {
    headline: "Certificates could not be checked",
    link: "docs/on-call.md#an-expired-certificate",
  },
  "certificate-expires": {
    headline: "A certificate must be renewed",
    link: "docs/on-call.md#an-expired-certificate",
    alert: "BanaCertificateExpires",
  },
  "certificate-not-trusted": {
    headline: "Clients cannot verify a server",
    link: "docs/on-call.md#an-expired-certificate",
  },
  "metrics-missing": {
    headline: "Prometheus lacks metrics",
    link: "docs/on-call.md#metrics-are-missing",
    alert: "BanaMetricsMissing",
  },
  "alert-firing": {
    headline: "An alert is firing",
    link: "docs/on-call.md#first-look",
  },
} as const satisfies ProblemKinds;
