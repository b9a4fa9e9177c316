import * as z from "zod";
import { byteSize, count, duration, quantity } from "./fields.ts";
import { kafkaConfig } from "./kafka-config.ts";
import { kafkaAccess, kafkaStrimzi } from "./kafka-strimzi.ts";
import { passwordVersion } from "./passwords.ts";
import { heapFitsMemoryLimit, resources } from "./resources.ts";
import { nearest } from "./suggest.ts";

/** Topic configurations of Kafka 4.1 ("Topic Configs" in its documentation), without those for remote storage. */
const topicConfiguration = [
  "cleanup.policy",
  "compression.gzip.level",
  "compression.lz4.level",
  "compression.type",
  "compression.zstd.level",
  "delete.retention.ms",
  "file.delete.delay.ms",
  "flush.messages",
  "flush.ms",
  "follower.replication.throttled.replicas",
  "index.interval.bytes",
  "leader.replication.throttled.replicas",
  "max.compaction.lag.ms",
  "max.message.bytes",
  "message.timestamp.after.max.ms",
  "message.timestamp.before.max.ms",
  "message.timestamp.type",
  "min.cleanable.dirty.ratio",
  "min.compaction.lag.ms",
  "min.insync.replicas",
  "preallocate",
  "retention.bytes",
  "retention.ms",
  "segment.bytes",
  "segment.index.bytes",
  "segment.jitter.ms",
  "segment.ms",
  "unclean.leader.election.enable",
];

const topicConfigurationKey = z.string().superRefine((key, context) => {
  if (topicConfiguration.includes(key)) return;
  const similar = nearest(key, topicConfiguration);
  context.addIssue({
    code: "custom",
    message: `is not a topic configuration${similar ? ` (did you mean ${similar}?)` : ""}`,
  });
});

const topicConfigurationValue = z
  .union([z.string().regex(/^\S+$/, "is empty or contains whitespace"), z.number(), z.boolean()])
  // As a number, Kafka's largest value is rounded up to one that Kafka refuses.
  .refine((value) => typeof value !== "number" || Math.abs(value) < 2 ** 63, "loses digits as a number")
  .transform(String);

/** `min.insync.replicas` (docs/departures.md, "Key configuration"). */
export const minInSyncReplicas = 2;

const topicName = z
  .string()
  .regex(
    /^(?!\.{1,2}$)[a-zA-Z0-9._-]{1,200}$/,
    "is not a topic name (letters, digits, `.`, `_` and `-`, at most 200 characters)",
  )
  .refine((name) => !name.startsWith("__"), "starts with `__`, which is reserved for Kafka's internal topics");

const userName = z
  .string()
  .regex(
    /^[a-z0-9]([a-z0-9.-]{0,98}[a-z0-9])?$/,
    "is not a user name (lower case letters, digits, `.` and `-`, at most 100 characters)",
  )
  .refine((name) => !/[.-]\.|\.-/.test(name), "has a `.` beside a `.` or `-`, which the name of its Secret cannot have")
  .refine((name) => !name.startsWith("nx."), "starts with `nx.`, which is reserved for the data layer's users");

const topic = z.strictObject({
  partitions: count(1, 10_000).describe("Number of partitions; can only be increased"),
  replicationFactor: count(1, 100)
    .describe("Number of replicas of each partition. With `statefulset`, it cannot be changed later")
    .default(3),
  config: z
    .record(topicConfigurationKey, topicConfigurationValue)
    .describe("Topic parameters, such as `retention.ms`. Parameters that you do not set use the brokers' defaults")
    .default({}),
});

const user = z.strictObject({
  passwordVersion: count(1, 1_000_000).describe("Increase this number to generate a new password").default(1),
  access: kafkaAccess
    .optional()
    .describe("ACLs of the user, which apply only with `strimzi`. Defaults to `kafka.strimzi.access`"),
});

export const kafka = z
  .strictObject({
    implementation: z
      .enum(["statefulset", "strimzi"])
      .describe(
        "Run Kafka as a plain StatefulSet or with the Strimzi operator (docs/kafka-on-strimzi.md). Cannot be changed once there is data",
      )
      .default("statefulset"),
    brokers: count(3, 100)
      .describe(
        "Number of brokers. With `statefulset`, the first three are also controllers, and you must move partitions with `kafka-reassign-partitions.sh` before scaling down. With `strimzi`, Cruise Control moves them",
      )
      .default(3),
    storage: quantity().describe("Size of each volume; can only be increased").default("10Gi"),
    heap: byteSize("128Mi", "64Gi")
      .describe("JVM heap of each broker; at most three quarters of its memory limit")
      .default("1Gi"),
    retentionHours: duration("hours", 1, 1_000_000)
      .describe("Hours for which a topic keeps messages by default (`log.retention.hours`)")
      .default(168),
    retentionBytes: byteSize("1Mi", "1Ei")
      .describe("Size of a partition above which its oldest messages are deleted (`log.retention.bytes`)")
      .default("1Gi"),
    segmentBytes: byteSize("1Mi", "2047Mi")
      .describe("Maximum size of one log segment file (`log.segment.bytes`)")
      .default("1Gi"),
    maxMessageBytes: byteSize("1Mi", "1Gi")
      .describe(
        "`message.max.bytes`: maximum size of a message or compressed batch, unless the topic overrides it. Must exceed `debezium.maxEventSize` by at least 1Mi",
      )
      .default("33Mi"),
    partitions: count(1, 10_000).describe("`num.partitions`: default number of partitions of a topic").default(3),
    config: kafkaConfig,
    resources: resources("each broker", { cpu: "500m", memory: "1280Mi" }, { cpu: "1.5", memory: "2Gi" }),
    passwordVersion: passwordVersion("nx.STACK"),
    users: z
      .record(userName, user)
      .describe(
        "Additional users by name. Each password is in the Secret `nx-kafka-user-NAME` in `nx-backend`. Removing a user revokes its login",
      )
      .default({}),
    enforceClientRights: z
      .boolean()
      .describe(
        "With `statefulset`, restrict each login in `clients` to its declared prefixes. Other logins keep all rights. If this is unset, it is on as soon as a client declares Kafka rights. Turning it on or off restarts the brokers. With `strimzi`, clients are always restricted",
      )
      .optional(),
    topics: z
      .record(topicName, topic)
      .describe("Topics by name. The program creates and updates topics, but never deletes them")
      .default({}),
    strimzi: kafkaStrimzi.describe("Settings for `implementation: strimzi`").prefault({}),
  })
  .superRefine(heapFitsMemoryLimit(128))
  .superRefine((given, context) => {
    for (const [name, { replicationFactor }] of Object.entries(given.topics)) {
      if (replicationFactor <= given.brokers) continue;
      context.addIssue({
        code: "custom",
        path: ["topics", name, "replicationFactor"],
        message: `exceeds the number of brokers, ${given.brokers}`,
        params: { suggestion: String(given.brokers) },
      });
    }
  });

export type KafkaSettings = z.output<typeof kafka>;
