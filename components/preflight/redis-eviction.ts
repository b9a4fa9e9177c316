import type { Settings } from "../settings/index.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { warning, type Finding } from "../kubernetes/client/finding.ts";

const text =
  "redis.config.maxmemory-policy: a full node evicts any key that has a time to live, also the locks of BullMQ's running jobs, " +
  "which may then run twice";

/** The cache and BullMQ share the cluster. */
export const checkRedisEviction = (_: ClusterApi, { redis }: Settings): Promise<readonly Finding[]> =>
  Promise.resolve(/volatile/i.test(redis.config["maxmemory-policy"] ?? "") ? [warning(text)] : []);
