import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { parseQuantity } from "../settings/quantity.ts";
import type { ClusterApi } from "../cluster/api.ts";
import { warning, type Finding } from "../cluster/finding.ts";

const GIB = 2 ** 30;

/** Whether the declared topics fit the brokers' volumes: Kafka's limit is for each partition. */
export function checkKafkaRetention(_: ClusterApi, { kafka }: Settings): Promise<readonly Finding[]> {
  const sizes = Object.values(kafka.topics).map(({ partitions, replicationFactor, config }) => {
    const limit = Number(config["retention.bytes"] ?? parseQuantity(kafka.retentionBytes));
    // Nobody can tell the size of a topic without a limit.
    return limit > 0 && config["cleanup.policy"] !== "compact" ? limit * partitions * replicationFactor : 0;
  });
  const bytes = sizes.reduce((sum, size) => sum + size, 0) / kafka.brokers;
  if (bytes <= (parseQuantity(kafka.storage) ?? Infinity)) return Promise.resolve([]);
  const size = `${Math.ceil(bytes / GIB)}Gi`;
  return Promise.resolve([
    warning(
      `kafka.topics: retention is for each partition, so that they may keep ${size} on each broker, whose volume has ${kafka.storage}. ` +
        `Lower kafka.retentionBytes or the topics' retention.bytes, or enlarge the volumes: ${setCommand("kafka.storage", size)}`,
    ),
  ]);
}
