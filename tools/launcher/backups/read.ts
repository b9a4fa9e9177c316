/** Reads what a cluster knows about its backups. */
import { readFileSync } from "node:fs";
import path from "node:path";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { psql } from "../../../components/contract/psql.ts";
import { isHibernated } from "../../../components/stores/postgresql/cloudnative-pg/clusters.ts";
import { namespace } from "../../../components/stores/postgresql/cloudnative-pg/names.ts";
import { type Kubectl, TIMEOUT_MS, whySilent } from "../cluster/kubectl.ts";
import { run } from "../programs.ts";
import { storedBackups } from "../restore/stored.ts";
import {
  jobStores,
  leftNames,
  type CronJobObject,
  type JobBackups,
  type JobObject,
  type JobObjects,
  type PodObject,
} from "./jobs.ts";
import type { Archiver, BackupObject, ClusterObject, ObjectStoreObject, PostgresqlBackups } from "./objects.ts";

const api = "postgresql.cnpg.io/v1";
const kinds = {
  clusters: { apiVersion: api, kind: "Cluster" },
  backups: { apiVersion: api, kind: "Backup" },
  stores: { apiVersion: "barmancloud.cnpg.io/v1", kind: "ObjectStore" },
} as const;

/** Everything that {@link PostgresqlBackups} has. */
export async function readPostgresqlBackups(cluster: ClusterApi, kubectl: Kubectl): Promise<PostgresqlBackups> {
  const [clusters, backups, stores] = await Promise.all([
    cluster.list<ClusterObject>(kinds.clusters, namespace),
    cluster.list<BackupObject>(kinds.backups, namespace),
    cluster.list<ObjectStoreObject>(kinds.stores, namespace),
  ]);
  const running = clusters.filter(({ metadata }) => !isHibernated(metadata));
  const answers = running.map(async ({ metadata, status }) => {
    const primary = status?.currentPrimary;
    return [metadata.name, primary === undefined ? "it has no primary" : await readArchiver(kubectl, primary)] as const;
  });
  return { clusters, backups, stores, archivers: Object.fromEntries(await Promise.all(answers)) };
}

export async function readJobObjects(cluster: ClusterApi, namespace: string): Promise<JobObjects> {
  const [cronJobs, jobs, pods] = await Promise.all([
    cluster.list<CronJobObject>({ apiVersion: "batch/v1", kind: "CronJob" }, namespace),
    cluster.list<JobObject>({ apiVersion: "batch/v1", kind: "Job" }, namespace),
    cluster.pods<PodObject>(namespace),
  ]);
  return { cronJobs, jobs, pods };
}

/** Everything that {@link JobBackups} has, of every store. */
export const readJobBackups = (cluster: ClusterApi): Promise<JobBackups[]> =>
  Promise.all(jobStores.map(async (store) => ({ store, ...(await readJobObjects(cluster, store.backup.namespace)) })));

/** Asks the object store for its backups if no backup has left their names in the cluster. */
export async function withStored(kubectl: Kubectl, known: JobBackups): Promise<JobBackups> {
  const { backup, restore } = known.store;
  const label = "app.kubernetes.io/name";
  const hasBackups = known.cronJobs.some(({ metadata }) => metadata.name === backup.pods[label]);
  if (!hasBackups || leftNames(known) !== undefined) return known;
  const of = { namespace: restore.namespace, template: restore.pods[label] ?? "" };
  const stored = await storedBackups(kubectl, of).catch((error: unknown) =>
    (error as Error).message.replaceAll(/\s*\n\s*/g, " "),
  );
  return { ...known, stored };
}

/** What a primary says about its archive, or why it says nothing. */
async function readArchiver(kubectl: Kubectl, pod: string): Promise<Archiver | string> {
  const [archiver, commit] = await Promise.all([
    inPrimary(kubectl, pod, [...psql, `--command=${fileText("archiver.sql")}`]),
    inPrimary(kubectl, pod, ["sh", "-c", fileText("last-commit.sh")]),
  ]);
  if (archiver.code !== 0) {
    return archiver.stderr.trim().split("\n").at(0) || whySilent(archiver.code);
  }
  const lastCommit = commit.code === 0 ? commit.stdout.trim() : "";
  return { ...(JSON.parse(archiver.stdout) as Archiver), ...(lastCommit !== "" && { lastCommit }) };
}

const fileText = (name: string): string => readFileSync(path.join(import.meta.dirname, name), "utf8");

const inPrimary = ({ program, cluster, env }: Kubectl, pod: string, command: readonly string[]) => {
  const exec = ["exec", "--quiet", "--namespace", namespace, pod, "--container", "postgres", "--"];
  return run({ argv: [program, ...cluster, ...exec, ...command], env, timeoutMs: TIMEOUT_MS });
};
