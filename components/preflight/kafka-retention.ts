import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { parseQuantity } from "../settings/quantity.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { warning, type Finding } from "../kubernetes/client/finding.ts";
import { partitionLimit } from "../contract/retention.ts";

const GIB = 2 ** 30;

/** Whether the declared topics fit the brokers' volumes. `npm run status` counts those of change events too. */
export function checkKafkaRetention(_: ClusterApi, { kafka }: Settings): Promise<readonly Finding[]> {
  const sizes = Object.values(kafka.topics).map(
    ({ partitions, replicationFactor, config }) => partitionLimit(kafka, config) * partitions * replicationFactor,
  );
  const bytes = sizes.reduce((sum, size) => sum + size, 0) / kafka.brokers;
  if (bytes <= (parseQuantity(kafka.storage) ?? Infinity)) return Promise.resolve([]);
  const size = `${Math.ceil(bytes / GIB)}Gi`;
  return Promise.resolve([
    warning(
      `kafka.topics: each partition keeps its retention and an open segment, so they may keep ${size} on each broker, whose volume has ${kafka.storage}. ` +
        `Lower kafka.segmentBytes, kafka.retentionBytes or the topics' retention.bytes, or enlarge the volumes: ${setCommand("kafka.storage", size)}`,
    ),
  ]);
}
