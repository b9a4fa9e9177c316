import type { ObjectStoreInUse } from "../../../settings/index.ts";
import type { EnvironmentValue } from "../../../kubernetes/objects/pod.ts";
import { proxyEnvironment } from "./proxy.ts";
import { caKey, loginKeys } from "./secret-keys.ts";

/** Folder for the Secret `objectStore.caSecret`. */
export const caFolder = "/ca";

/** The directory of a store's backups, as rclone names it: with the bucket. */
export const directoryOf = ({ bucket, path }: ObjectStoreInUse, store: string): string =>
  [bucket, path, store].filter((part) => part !== "").join("/");

/**
 * Makes the object store rclone's remote `store`.
 * @param secret name of the Secret with the login, in the pod's namespace; undefined if the pod has a role
 */
export function rcloneEnvironment(
  store: ObjectStoreInUse,
  secret: string | undefined,
): Readonly<Record<string, EnvironmentValue>> {
  const { endpoint, region, caSecret, virtualHosted, encryption, kmsKeyId } = store;
  return {
    // No configuration file: the root file system is read-only.
    RCLONE_CONFIG: "",
    RCLONE_CONFIG_STORE_TYPE: "s3",
    RCLONE_CONFIG_STORE_PROVIDER: endpoint === undefined ? "AWS" : "Other",
    RCLONE_CONFIG_STORE_REGION: region,
    ...(endpoint !== undefined && { RCLONE_CONFIG_STORE_ENDPOINT: endpoint }),
    ...(virtualHosted && { RCLONE_CONFIG_STORE_FORCE_PATH_STYLE: "false" }),
    ...(encryption !== "bucket" && { RCLONE_CONFIG_STORE_SERVER_SIDE_ENCRYPTION: encryption }),
    ...(kmsKeyId !== undefined && { RCLONE_CONFIG_STORE_SSE_KMS_KEY_ID: kmsKeyId }),
    // A bucket may encrypt with KMS by default, and then its ETags are no MD5 sums. The store still checks each upload by its
    // Content-MD5, and download.sh checks SHA256SUMS.
    RCLONE_IGNORE_CHECKSUM: "true",
    RCLONE_CONFIG_STORE_USE_MULTIPART_ETAG: "false",
    // The login need not be allowed to create buckets.
    RCLONE_CONFIG_STORE_NO_CHECK_BUCKET: "true",
    ...(secret === undefined
      ? { RCLONE_CONFIG_STORE_ENV_AUTH: "true" }
      : {
          RCLONE_CONFIG_STORE_ACCESS_KEY_ID: { secret, key: loginKeys.accessKeyId },
          RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY: { secret, key: loginKeys.secretAccessKey },
        }),
    ...(caSecret !== undefined && { RCLONE_CA_CERT: `${caFolder}/${caKey}` }),
    // A store that does not answer fails the pod within a minute. The Job starts another one.
    RCLONE_CONTIMEOUT: "15s",
    RCLONE_LOW_LEVEL_RETRIES: "3",
    RCLONE_RETRIES: "1",
    ...proxyEnvironment(store),
  };
}
