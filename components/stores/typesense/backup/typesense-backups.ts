import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import { readFiles } from "../../../kubernetes/objects/config-files.ts";
import { backupAnnotations } from "../../common/object-store/annotations.ts";
import { backupJobs } from "../../common/object-store/backup-jobs.ts";
import type { Destination } from "../../common/object-store/transfer.ts";
import { typesense } from "../endpoint.ts";
import { backupName, backupPod, restoreName, restorePod, store, type BackupPodArgs } from "./pods.ts";

export interface TypesenseBackupsArgs extends Omit<BackupPodArgs, "login">, Destination {
  /** The API key's Secret. */
  readonly dependsOn: readonly pulumi.Resource[];
}

/** Backups of Typesense in the object store. */
export class TypesenseBackups extends pulumi.ComponentResource {
  constructor(name: string, args: TypesenseBackupsArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:TypesenseBackups", name, {}, opts);
    backupJobs(
      {
        ...args,
        namespace: typesense.namespace,
        store,
        settings: args.settings.backup,
        scripts: {
          ...readFiles(path.join(import.meta.dirname, ".."), ["http.sh"]),
          ...readFiles(import.meta.dirname, ["snapshot.sh", "fetch.sh", "restore.sh"]),
        },
        backup: { name: backupName, pod: (login) => backupPod({ ...args, login }) },
        restore: {
          name: restoreName,
          pod: (login) => restorePod({ ...args, login }),
          annotations: { [backupAnnotations.nodes]: String(args.settings.replicas) },
        },
      },
      { parent: this },
    );
    this.registerOutputs();
  }
}
