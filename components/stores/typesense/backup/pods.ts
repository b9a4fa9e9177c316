import type { TypesenseSettings } from "../../../settings/index.ts";
import { claimed, scratch, type InitContainerArgs, type JobPodArgs } from "../../../kubernetes/objects/pod.ts";
import { podHosts } from "../../../kubernetes/objects/stateful-set.ts";
import {
  scripts,
  storeContainer,
  transferPod,
  uploadContainer,
  type Transfer,
} from "../../common/object-store/transfer.ts";
import { claimOf, snapshots, typesense, typesenseBackup, typesenseRestore } from "../endpoint.ts";
import { backupFolder, data, key, snapshotUser } from "../pods.ts";
import { tlsFiles } from "../../../contract/tls.ts";
import type { StorePodArgs } from "../../common/pod.ts";

export const backupName = typesenseBackup.pods["app.kubernetes.io/name"];
export const restoreName = typesenseRestore.pods["app.kubernetes.io/name"];

/** Directory in the object store. */
export const store = "typesense";

const folder = "/backup";

/** What the containers that make and fetch a snapshot have in common. */
const snapshot = {
  SNAPSHOTS: String(snapshots.ports.snapshots),
  // Folder of the snapshot on the node: another one for each attempt.
  NAME: { field: "metadata.name" },
  CHOSEN: `${folder}/node`,
} as const;

export type BackupPodArgs = Transfer & Omit<StorePodArgs<TypesenseSettings>, "checksums">;

const pod = ({ objectStore, pool }: BackupPodArgs, labels: JobPodArgs["labels"], volumes: JobPodArgs["volumes"]) =>
  transferPod({ objectStore, labels, pool, uid: typesense.uid, scriptsName: backupName, volumes });

/** The container that has a node write a snapshot. */
const snapshotContainer = ({ image, settings }: BackupPodArgs): InitContainerArgs => ({
  name: "snapshot",
  image,
  command: ["bash", `${scripts}/snapshot.sh`],
  env: {
    HOSTS: podHosts(typesense.name, typesense.headless, typesense.namespace, settings.replicas).join(" "),
    TYPESENSE_API_KEY: key,
    FOLDER: backupFolder,
    SNAPSHOTS_USER: snapshotUser,
    ...snapshot,
  },
  mounts: { scripts, backup: folder },
  resources: { requests: { cpu: "50m", memory: "32Mi" }, limits: { cpu: "1", memory: "64Mi" } },
});

/** The container that fetches the snapshot. */
const fetchContainer = (args: BackupPodArgs): InitContainerArgs =>
  storeContainer({
    ...args,
    store,
    folder,
    name: "fetch",
    mounts: { backup: folder },
    env: {
      RCLONE_CONFIG_NODE_TYPE: "webdav",
      RCLONE_CONFIG_NODE_USER: snapshotUser,
      PASSWORD: key,
      ...snapshot,
    },
  });

/** The pod that makes a backup. */
export function backupPod(args: BackupPodArgs): JobPodArgs {
  const { backup, storage } = args.settings;
  return {
    ...pod(args, typesenseBackup.pods, { backup: scratch(storage) }),
    tls: args.transport.clientPod({ TLS_CA: tlsFiles.ca }),
    initContainers: [snapshotContainer(args), fetchContainer(args)],
    container: uploadContainer({ ...args, store, folder, mounts: { backup: folder }, retention: backup.retention }),
  };
}

/** The pod that restores one node, whose volume it has. `npm run restore` sets the variable FROM and the claim. */
export function restorePod(args: BackupPodArgs): JobPodArgs {
  const container = { ...args, store, folder: backupFolder, mounts: { data } };
  return {
    ...pod(args, typesenseRestore.pods, { data: claimed(claimOf(0)) }),
    tls: undefined,
    initContainers: [storeContainer({ ...container, name: "download", env: { FROM: "latest" } })],
    container: storeContainer({ ...container, name: "restore", env: { DATA: data } }),
  };
}
