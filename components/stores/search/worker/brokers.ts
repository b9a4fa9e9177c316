/**
 * The requests to Kafka. They use the library's protocol layer: its consumer fails a whole request for one missing topic, keeps
 * its first list of brokers, and omits partitions from the answers of a fetch session.
 */
import {
  ConnectionPool,
  fetchV13,
  listOffsetsV7,
  metadataV12,
  parseBroker,
  protocolErrorsCodesById,
  ResponseError,
  type Broker,
  type Connection,
  type SASLOptions,
} from "@platformatic/kafka";
import type { Config, CurrentLogin } from "./config.ts";

export interface Partition {
  readonly topic: string;
  readonly topicId: string;
  readonly index: number;
  /** The leader's id is negative while the partition has none. */
  readonly leader: number;
}

/** Maps each topic to its sorted partitions, or to Kafka's error. A topic that does not exist has none. */
export type Metadata = ReadonlyMap<string, readonly Partition[] | Error>;

export interface Wanted extends Partition {
  readonly offset: number;
}

export interface Fetched extends Wanted {
  /** Kafka's name for the error, such as `OFFSET_OUT_OF_RANGE`. */
  readonly error: string | undefined;
  /** The records may begin before the wanted offset. */
  readonly records: readonly { readonly offset: number; readonly value: Buffer | null }[];
  /** `next` is the offset after these records, and `end` is the partition's high watermark. */
  readonly next: number;
  readonly end: number;
}

export interface Brokers {
  metadata(topics: readonly string[]): Promise<Metadata>;
  /** The offset of the first record since a time, or the partition's end. */
  offsetAt(partition: Partition, time: number): Promise<number>;
  /** Answers for each partition, after waiting up to `wait` milliseconds for a record. */
  fetch(leader: number, wanted: readonly Wanted[], wait: number): Promise<readonly Fetched[]>;
  close(): Promise<unknown>;
}

/** Limits the compressed size of a fetch, because repetitive text expands a thousandfold. Kafka sends a larger batch alone. */
const maxBytes = 16 * 1024;
const controlBatch = 0x20;
const [readUncommitted, consumer, latest] = [0, -1, -1];
/** This session id and epoch ask for a fetch without a session. */
const noSession = [0, -1] as const;

const nameOf = (code: number) => (code === 0 ? undefined : (protocolErrorsCodesById[code] ?? `error ${code}`));

/** Returns the response even if some of its topics or partitions have an error. */
const partly = <Answer>(request: Promise<Answer>): Promise<Answer> =>
  request.catch((error: unknown) => {
    if (error instanceof ResponseError) return error["response"] as Answer;
    throw error;
  });

function fetched(wanted: Wanted, answer: fetchV13.FetchResponsePartition): Fetched {
  const batches = answer.records ?? [];
  const records = batches
    .filter(({ attributes }) => !(attributes & controlBatch))
    .flatMap(({ records, firstOffset }) =>
      records.map(({ offsetDelta, value }) => ({
        offset: Number(firstOffset) + offsetDelta,
        value,
      })),
    );
  const last = batches.at(-1);
  const next = last ? Number(last.firstOffset) + last.lastOffsetDelta + 1 : wanted.offset;
  return { ...wanted, error: nameOf(answer.errorCode), records, next, end: Number(answer.highWatermark) };
}

export class KafkaBrokers implements Brokers {
  readonly #bootstrap: readonly Broker[];
  /** Kafka answers a connection's requests in order, and so fetches, which wait, have their own. */
  readonly #fetching: ConnectionPool;
  readonly #asking: ConnectionPool;
  #known: ReadonlyMap<number, Broker> = new Map();
  /** Selects the broker that is asked for metadata. A failure moves on to the next one. */
  #turn = 0;

  constructor({ brokers, mechanism, usesTls }: Config["kafka"], login: CurrentLogin) {
    const sasl = { mechanism: mechanism as SASLOptions["mechanism"], ...login };
    const options = { sasl, ...(usesTls && { tls: {} }), connectTimeout: 3000, requestTimeout: 10_000 };
    this.#bootstrap = brokers.map((address) => parseBroker(address));
    this.#fetching = new ConnectionPool("nx-search-worker", options);
    this.#asking = new ConnectionPool("nx-search-worker", options);
  }

  close(): Promise<unknown> {
    return Promise.allSettled([this.#fetching.close(), this.#asking.close()]);
  }

  async metadata(names: readonly string[]): Promise<Metadata> {
    const candidates = [...this.#bootstrap, ...this.#known.values()];
    const turn = this.#turn;
    const { brokers, topics } = await this.#asking
      .get(candidates[turn % candidates.length] as Broker)
      .then((connection) => partly(metadataV12.api.async(connection, [...names], false)))
      .catch((error: unknown) => {
        this.#turn = turn + 1;
        throw error;
      });
    this.#known = new Map(brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
    return new Map(
      topics.map(({ name, topicId, errorCode, partitions }) => {
        const [topic, error] = [name ?? "", nameOf(errorCode)];
        const found = partitions
          .map(({ partitionIndex, leaderId }) => ({ topic, topicId, index: partitionIndex, leader: leaderId }))
          .sort((a, b) => a.index - b.index);
        // A table's topic exists from its first event on.
        return [topic, error && error !== "UNKNOWN_TOPIC_OR_PARTITION" ? new Error(`${topic}: ${error}`) : found];
      }),
    );
  }

  async offsetAt({ topic, index, leader }: Partition, time: number): Promise<number> {
    const connection = await this.#connect(this.#asking, leader);
    const ask = async (timestamp: number) => {
      const partitions = [{ partitionIndex: index, currentLeaderEpoch: -1, timestamp: BigInt(timestamp) }];
      const { topics } = await listOffsetsV7.api.async(connection, consumer, readUncommitted, [
        { name: topic, partitions },
      ]);
      return Number(topics[0]?.partitions[0]?.offset);
    };
    // In this order, a record that arrives in between is not skipped.
    const [end, first] = [await ask(latest), await ask(time)];
    return first < 0 ? end : first;
  }

  async fetch(leader: number, wanted: readonly Wanted[], wait: number): Promise<readonly Fetched[]> {
    const common = { partitionMaxBytes: maxBytes, currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
    // Not grouped by topic: Kafka fills the answer in the order of the request.
    const topics = wanted.map(({ topicId, index, offset }) => ({
      topicId,
      partitions: [{ partition: index, fetchOffset: BigInt(offset), ...common }],
    }));
    const connection = await this.#connect(this.#fetching, leader);
    const { responses, errorCode } = await partly(
      fetchV13.api.async(connection, wait, 1, maxBytes, readUncommitted, ...noSession, topics, [], ""),
    );
    if (errorCode !== 0) throw new Error(nameOf(errorCode));
    const answers = new Map(
      responses.flatMap(({ topicId, partitions }) =>
        partitions.map((each) => [`${topicId} ${each.partitionIndex}`, each]),
      ),
    );
    return wanted.flatMap((each) => {
      const answer = answers.get(`${each.topicId} ${each.index}`);
      return answer ? fetched(each, answer) : [];
    });
  }

  async #connect(pool: ConnectionPool, leader: number): Promise<Connection> {
    const broker = this.#known.get(leader);
    if (!broker) throw new Error("a partition has no leader");
    return pool.get(broker);
  }
}
