import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import { readFiles } from "../../../kubernetes/objects/config-files.ts";
import { backupJobs } from "../../common/object-store/backup-jobs.ts";
import type { Destination } from "../../common/object-store/transfer.ts";
import { redis } from "../endpoint.ts";
import { backupName, backupPod, restoreName, restorePod, store, type BackupPodArgs } from "./pods.ts";

export interface RedisBackupsArgs extends Omit<BackupPodArgs, "login">, Destination {}

/** Backups of Redis in the object store. */
export class RedisBackups extends pulumi.ComponentResource {
  constructor(name: string, args: RedisBackupsArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:RedisBackups", name, {}, opts);
    backupJobs(
      {
        ...args,
        namespace: redis.namespace,
        store,
        settings: args.settings.backup,
        scripts: {
          ...readFiles(path.join(import.meta.dirname, ".."), ["common.sh"]),
          ...readFiles(import.meta.dirname, ["dump.sh"]),
          ...readFiles(path.join(import.meta.dirname, "restore"), [
            "restore.sh",
            "room.awk",
            "keys.lua",
            "pieces.lua",
            "measure.lua",
            "growth.lua",
            "write.lua",
          ]),
        },
        backup: { name: backupName, pod: (login) => backupPod({ ...args, login }) },
        restore: { name: restoreName, pod: (login) => restorePod({ ...args, login }) },
      },
      { parent: this },
    );
    this.registerOutputs();
  }
}
