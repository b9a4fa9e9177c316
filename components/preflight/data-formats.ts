/** New images that cannot read a store's data as it is. PostgreSQL has a check of its own. */
import type { Settings } from "../settings/index.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { refused, warning, type Finding } from "../kubernetes/client/finding.ts";
import { liveStatefulSet, rolledOutImage } from "./live.ts";

/** `redis:7-alpine` of `registry.example.com:5000/library/redis:7-alpine@sha256:…` */
const nameAndTag = (image = "") => image.replace(/^.*\/|@.*$/g, "");

/** Valkey forked from Redis 7.2. Both reject the RDB versions of later releases. The tag `7` is 7.4. */
const isBefore74 = (image: string) => /valkey|redis.*:(6|7\.[02])\b/.test(image);

export async function checkRedisFormat(cluster: ClusterApi, { images }: Settings): Promise<readonly Finding[]> {
  if (!isBefore74(nameAndTag(images.redis))) return [];
  const now = nameAndTag(rolledOutImage(await liveStatefulSet(cluster, "nx-broker", "nx-redis")));
  if (!now.includes("redis") || isBefore74(now)) return [];
  return [
    refused(
      `images.redis: ${images.redis} cannot read the volumes and backups of ${now}, nor replicate from it: it reads ` +
        "the data of Redis up to 7.2. Keep Redis 7.4 or later, or copy the keys into a new layer",
    ),
  ];
}

const majorOf = (image?: string) => Number(/:v?(\d+)\./.exec(nameAndTag(image))?.[1]);

export async function checkTypesenseUpgrade(cluster: ClusterApi, { images }: Settings): Promise<readonly Finding[]> {
  const migrates =
    majorOf(images.typesense) >= 30 &&
    majorOf(rolledOutImage(await liveStatefulSet(cluster, "nx-search", "nx-typesense"))) < 30;
  if (!migrates) return [];
  return [
    warning(
      "images.typesense: from version 30 on, Typesense migrates only the synonyms and overrides that are in a snapshot. " +
        'Take one before this update: "Change a version" in docs/versions.md',
    ),
  ];
}
