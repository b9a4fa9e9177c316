import {
  ConfigResourceTypes,
  ConfigSources,
  createPartitionsV3,
  createTopicsV7,
  describeConfigsV4,
  IncrementalAlterConfigOperationTypes,
  incrementalAlterConfigsV1,
  listPartitionReassignmentsV0,
  metadataV12,
  ResponseError,
  type Connection,
} from "@platformatic/kafka";
import { offsetsTopic } from "../../../../contract/topics.ts";
import { inBatches, linesOf } from "./lists.ts";

const { SET, DELETE } = IncrementalAlterConfigOperationTypes;
const timeoutMs = 50_000;

interface Size {
  readonly partitions: number;
  readonly replicas: number;
}

interface Topic extends Size {
  readonly name: string;
  readonly config: ReadonlyMap<string, string>;
}

const resourceOf = (resourceName: string) => ({ resourceType: ConfigResourceTypes.TOPIC, resourceName });
const setting = ([name, value]: readonly [string, string]) => ({ name, value, configOperation: SET });

const readDeclared = (folder: string): Topic[] =>
  linesOf(folder, "topics").map((line) => {
    const [name = "", partitions, replicas] = line.split(" ");
    const entries = linesOf(folder, `${name}.properties`).map((entry) => entry.split(/=(.*)/, 2) as [string, string]);
    return { name, partitions: Number(partitions), replicas: Number(replicas), config: new Map(entries) };
  });

/** The library throws if any partition has no leader, but the answer is complete, and such a partition hinders no change. */
async function readTopics(broker: Connection): Promise<metadataV12.MetadataResponseTopic[]> {
  try {
    return (await metadataV12.api.async(broker, null, false)).topics;
  } catch (error) {
    if (!(error instanceof ResponseError)) throw error;
    const { topics } = error["response"] as metadataV12.MetadataResponse;
    if (topics.some(({ errorCode }) => errorCode !== 0)) throw error;
    return topics;
  }
}

async function readPresent(broker: Connection): Promise<Map<string | null | undefined, Size>> {
  const topics = await readTopics(broker);
  const moving = await listPartitionReassignmentsV0.api.async(broker, timeoutMs, null);
  return new Map(
    topics.map(({ name, partitions }) => {
      // A partition has additional replicas while it moves to other brokers.
      const moves = moving.topics.find((topic) => topic.name === name)?.partitions ?? [];
      const replicas = Math.min(
        ...partitions.map(({ replicaNodes }) => replicaNodes.length),
        ...moves.map((move) => move.replicas.length - move.addingReplicas.length),
      );
      return [name, { partitions: partitions.length, replicas }];
    }),
  );
}

function impossibleChanges({ name, partitions, replicas }: Topic, present: Size = { partitions, replicas }): string[] {
  const fewer =
    `topic ${name} has ${present.partitions} partitions and cannot be reduced to ${partitions}: keys would move to other partitions. ` +
    `Set kafka.topics["${name}"].partitions to ${present.partitions} or more, or declare a topic of another name`;
  const otherFactor =
    `topic ${name} has replication factor ${present.replicas}, and this Job does not change it to ${replicas}. ` +
    `Set kafka.topics["${name}"].replicationFactor to ${present.replicas}, or change it with kafka-reassign-partitions.sh first`;
  return [...(present.partitions > partitions ? [fewer] : []), ...(present.replicas === replicas ? [] : [otherFactor])];
}

/** Gives existing topics the declared properties. Those that are no longer declared return to their defaults. */
async function configure(broker: Connection, topics: readonly Topic[]): Promise<void> {
  const resources = topics.map(({ name }) => ({ ...resourceOf(name), configurationKeys: null }));
  const { results } = await describeConfigsV4.api.async(broker, resources);
  const described = new Map(results.map(({ resourceName, configs }) => [resourceName, configs]));
  const changes = topics.flatMap(({ name, config }) => {
    const own = described.get(name)?.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
    const present = new Map(own?.map((each) => [each.name, each.value]));
    const configs = [
      ...[...config].filter(([key, value]) => present.get(key) !== value).map(setting),
      ...[...present.keys()].filter((key) => !config.has(key)).map((key) => ({ name: key, configOperation: DELETE })),
    ];
    return configs.length > 0 ? [{ ...resourceOf(name), configs }] : [];
  });
  if (changes.length > 0) await incrementalAlterConfigsV1.api.async(broker, changes, false);
  for (const { resourceName } of changes) console.log(`configured the topic ${resourceName}`);
}

/**
 * Creates and changes topics as declared. It does not touch other topics, and never deletes a topic.
 *
 * @param folder has a file `topics` with a line of name, partitions and replication factor per topic, and NAME.properties for each
 */
export async function applyTopics(broker: Connection, folder: string): Promise<void> {
  const declared = readDeclared(folder);
  const present = await readPresent(broker);
  const refusals = declared.flatMap((topic) => impossibleChanges(topic, present.get(topic.name)));
  if (refusals.length > 0) throw new Error(refusals.join("\n"));

  const recordsOf = ({ partitions, config }: Topic) => 1 + partitions + config.size;
  const missing = declared.filter(({ name }) => !present.has(name));
  for (const batch of inBatches(missing, recordsOf)) {
    const topics = batch.map(({ name, partitions, replicas, config }) => ({
      name,
      numPartitions: partitions,
      replicationFactor: replicas,
      assignments: [],
      configs: [...config].map(setting),
    }));
    await createTopicsV7.api.async(broker, topics, timeoutMs, false);
    for (const { name } of batch) console.log(`created the topic ${name}`);
  }
  const growing = declared.filter(({ name, partitions }) => (present.get(name)?.partitions ?? Infinity) < partitions);
  for (const batch of inBatches(growing, recordsOf)) {
    const counts = batch.map(({ name, partitions }) => ({ name, count: partitions, assignments: null }));
    await createPartitionsV3.api.async(broker, counts, timeoutMs, false);
    for (const { name } of batch) console.log(`added partitions to the topic ${name}`);
  }
  const existing = declared.filter(({ name }) => present.has(name));
  for (const batch of inBatches(existing, ({ config }) => 1 + config.size)) await configure(broker, batch);
}

/** Kafka Connect configures the topic of Debezium's offsets only when it creates it, so that of an older layer lacks these values. */
export async function configureOffsetsTopic(broker: Connection): Promise<void> {
  // In a new layer, Kafka Connect has not created the topic yet.
  if (!(await readTopics(broker)).some(({ name }) => name === offsetsTopic.name)) return;
  const configs = Object.entries(offsetsTopic.config).map(setting);
  await incrementalAlterConfigsV1.api.async(broker, [{ ...resourceOf(offsetsTopic.name), configs }], false);
}
