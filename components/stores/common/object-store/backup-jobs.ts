import type * as pulumi from "@pulumi/pulumi";
import type { BackupJobSettings } from "../../../settings/index.ts";
import type { Namespace } from "../../../contract/names.ts";
import type { Files } from "../../../kubernetes/objects/config-files.ts";
import { cronJob } from "../../../kubernetes/objects/cron-job.ts";
import { configMap } from "../../../kubernetes/objects/objects.ts";
import type { JobPodArgs } from "../../../kubernetes/objects/pod.ts";
import { backupAnnotations } from "./annotations.ts";
import { storeLogin, type Login } from "./login.ts";
import { directoryOf } from "./rclone.ts";
import { transferScripts, type Destination } from "./transfer.ts";

/** Seconds for all attempts. */
const deadline = 4 * 3600;

type PodWithLogin = (login: Login["secret"]) => JobPodArgs;

export interface BackupJobsArgs extends Pick<Destination, "objectStore" | "checked"> {
  readonly namespace: Namespace;
  /** "redis": its directory in the object store. */
  readonly store: string;
  readonly settings: BackupJobSettings;
  /** Scripts of the pods beside those that copy. They mount the ConfigMap `backup.name`. */
  readonly scripts: Files;
  readonly backup: { readonly name: string; readonly pod: PodWithLogin };
  readonly restore: {
    readonly name: string;
    readonly pod: PodWithLogin;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  /** What the pods need to start, beside their scripts and login. */
  readonly dependsOn?: readonly pulumi.Resource[];
}

/** Jobs that back a store up on a schedule, and a template for the Job that restores a backup. */
export function backupJobs(args: BackupJobsArgs, opts: pulumi.CustomResourceOptions): void {
  const { namespace, objectStore, store, settings, backup, restore, dependsOn = [] } = args;
  const { secret, made } = storeLogin(namespace, args, opts);
  const scripts = configMap(backup.name, { namespace }, { ...args.scripts, ...transferScripts() }, opts);
  const needed = { ...opts, dependsOn: [scripts, ...dependsOn, ...made] };
  const annotations = {
    [backupAnnotations.maxAge]: String(settings.maxAge),
    [backupAnnotations.place]: `s3://${directoryOf(objectStore, store)}`,
  };
  const { schedule } = settings;
  cronJob(backup.name, { namespace, pod: backup.pod(secret), schedule, deadline, retries: 1, annotations }, needed);
  // A second attempt would find what the first has written.
  cronJob(
    restore.name,
    { ...restore, namespace, pod: restore.pod(secret), schedule: "never", deadline, retries: 0 },
    needed,
  );
}
