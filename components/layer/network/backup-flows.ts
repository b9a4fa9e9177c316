import { only } from "../../contract/endpoint.ts";
import { redis, redisBackup, redisRestore } from "../../stores/redis/endpoint.ts";
import { snapshots, typesense, typesenseBackup, typesenseRestore } from "../../stores/typesense/endpoint.ts";
import type { Flow, Foreign } from "./flow.ts";

/** Connections of the Jobs that back up Redis and restore it. */
export const redisBackupFlows = (store: Foreign): readonly Flow[] => [
  {
    from: redisBackup,
    to: only(redis, "redis"),
    egress: "allow-backup-to-redis",
    ingress: "allow-redis-from-backup",
    reason: "The backup Job reads the keys of every master.",
  },
  {
    from: redisBackup,
    to: store,
    egress: "allow-backup-to-object-store",
    reason: "The backup Job uploads the backup to the object store.",
  },
  {
    from: redisRestore,
    to: only(redis, "redis"),
    egress: "allow-restore-to-redis",
    ingress: "allow-redis-from-restore",
    reason: "The restore Job writes the keys of a backup.",
  },
  {
    from: redisRestore,
    to: store,
    egress: "allow-restore-to-object-store",
    reason: "The restore Job reads the backup from the object store.",
  },
];

/** Connections of the Jobs that back up Typesense and restore it. */
export const typesenseBackupFlows = (store: Foreign): readonly Flow[] => [
  {
    from: typesenseBackup,
    to: typesense,
    egress: "allow-backup-to-typesense",
    ingress: "allow-typesense-from-backup",
    reason: "The backup Job requests a snapshot from a node.",
  },
  {
    from: typesenseBackup,
    to: snapshots,
    egress: "allow-backup-to-typesense",
    ingress: "allow-typesense-from-backup",
    reason: "The backup Job fetches the snapshot from the node.",
  },
  {
    from: typesenseBackup,
    to: store,
    egress: "allow-backup-to-object-store",
    reason: "The backup Job uploads the backup to the object store.",
  },
  {
    from: typesenseRestore,
    to: store,
    egress: "allow-restore-to-object-store",
    reason: "The restore Job reads the backup from the object store.",
  },
];
