/** Asks the object store which backups it has. Only pods have its login and may reach it, so a Job does it. */
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Kubectl } from "../cluster/kubectl.ts";
import { outputOf } from "../programs.ts";
import { createJob, follow, kubectlIn } from "./job.ts";

/** Seconds until the Job is ended. */
const LIMIT = 120;

/** The volume with the certificate authority of the store. */
const CA = "ca";

interface Container {
  readonly name: string;
  readonly volumeMounts?: readonly { readonly name: string }[];
}

interface PodSpec {
  readonly initContainers?: readonly Container[];
  readonly containers: readonly Container[];
  readonly volumes?: readonly { readonly name: string }[];
}

/** The CronJob from which the Jobs of a restore are made. */
export interface RestoreTemplate {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly spec: { readonly jobTemplate: { readonly spec: { readonly template: { readonly spec: PodSpec } } } };
}

/**
 * The names of the whole backups in the store, the newest first.
 * @param of the CronJob from which the Jobs of a restore are made
 * @throws Error if the store cannot be asked, or does not answer
 */
export async function storedBackups(
  kubectl: Kubectl,
  { namespace, template }: { readonly namespace: string; readonly template: string },
): Promise<readonly string[]> {
  const found = await outputOf(kubectlIn(kubectl, namespace, ["get", "cronjob", template, "--output=json"]));
  const lines = await askStore(kubectl, namespace, listJob(JSON.parse(found) as RestoreTemplate));
  return lines
    .filter((line) => /^\d{8}T\d{6}Z$/.test(line))
    .sort()
    .reverse();
}

/**
 * Runs a Job of {@link shortJob}, and deletes it.
 * @returns what it printed
 * @throws Error if it fails
 */
export async function askStore(kubectl: Kubectl, namespace: string, job: object): Promise<readonly string[]> {
  const name = await createJob(kubectl, namespace, job);
  try {
    const { isComplete, lines } = await follow(kubectl, namespace, name, () => undefined);
    if (isComplete) return lines;
    throw new Error(`the object store cannot be read: ${lines.at(-1) ?? `no answer in ${LIMIT} s`}`);
  } finally {
    await outputOf(kubectlIn(kubectl, namespace, ["delete", "job", name, "--wait=false", "--ignore-not-found"]));
  }
}

/** A Job with the restore's access to the store, and without its volumes. */
export function listJob({ metadata, spec }: RestoreTemplate): object {
  const pod = spec.jobTemplate.spec.template.spec;
  const download = [...(pod.initContainers ?? []), ...pod.containers].find(({ name }) => name === "download");
  if (download === undefined) throw new Error(`the CronJob ${metadata.name} has no container "download"`);
  const isKept = ({ name }: { readonly name: string }) => name === CA;
  const script = readFileSync(
    path.join(import.meta.dirname, "../../../components/stores/common/object-store/list.sh"),
    "utf8",
  );
  const container = {
    ...download,
    name: "list",
    // As text: the stack may have been deployed before the script existed.
    command: ["sh", "-c", script],
    volumeMounts: download.volumeMounts?.filter(isKept) ?? [],
  };
  const volumes = pod.volumes?.filter(isKept) ?? [];
  return shortJob(metadata, { ...pod, initContainers: [], containers: [container], volumes });
}

/** A Job with one attempt, named and labelled after the object whose access to the store it has. */
export const shortJob = ({ name, labels }: RestoreTemplate["metadata"], pod: object): object => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { generateName: `${name}-list-`, labels },
  spec: {
    backoffLimit: 0,
    activeDeadlineSeconds: LIMIT,
    // If this program is interrupted, nobody else deletes it.
    ttlSecondsAfterFinished: LIMIT,
    template: { metadata: { labels }, spec: { ...pod, restartPolicy: "Never" } },
  },
});
