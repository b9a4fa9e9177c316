/** Fetches events from given positions, from each broker on its own: one that is lost holds up only its partitions. */
import { findErrorBy, type Consumer, type fetchV17 } from "@platformatic/kafka";
import type { ColumnName } from "./description.ts";
import { explain } from "./errors.ts";
import { changeOf } from "./events.ts";
import type { Batch, Change, Positions, Reader } from "./parts.ts";

export interface Topic {
  readonly name: string;
  readonly id: string;
  /** The broker of each partition. */
  readonly leaders: readonly number[];
  /** Columns of its table; none for the heartbeat. */
  readonly watched: readonly ColumnName[];
}

export interface TopicReaderArgs {
  /** Its own: Kafka answers the requests of a connection one after the other. */
  readonly client: Consumer;
  readonly find: () => Promise<readonly Topic[]>;
  /** Milliseconds between two calls of `find`. */
  readonly freshFor: number;
  readonly from: Positions;
  readonly wake: () => void;
  readonly tell: (line: string) => void;
}

/** Of one answer, compressed: a few thousand events. A larger event comes alone. */
const maxBytes = 128 * 1024;
const controlBatch = 0x20;

export class TopicReader implements Reader {
  readonly #args: TopicReaderArgs;
  readonly #positions: Record<string, { readonly id: string; readonly offsets: number[] }>;
  /** What each broker has last answered. */
  readonly #answers = new Map<number, { readonly at: number; readonly isAtEnd: boolean }>();
  /** The brokers that are being asked, and `topics`. */
  readonly #asked = new Set<number | "topics">();
  #topics: readonly Topic[] = [];
  #foundAt = 0;
  #changes: Change[] = [];
  #heartbeatAt: number | undefined;
  #isLost = false;
  #isClosed = false;
  #lastError = "";

  constructor(args: TopicReaderArgs) {
    this.#args = args;
    this.#positions = structuredClone(args.from) as Record<string, { id: string; offsets: number[] }>;
  }

  take(): Batch {
    const brokers = [...new Set(this.#topics.flatMap(({ leaders }) => leaders))];
    const answers = brokers.map((broker) => this.#answers.get(broker));
    const batch = {
      changes: this.#changes,
      positions: structuredClone(this.#positions),
      isAtEnd: this.#foundAt > 0 && answers.every((answer) => answer?.isAtEnd),
      isLost: this.#isLost,
      heardAt: Math.min(this.#foundAt, ...answers.map((answer) => answer?.at ?? 0)),
      heartbeatAt: this.#heartbeatAt,
    };
    this.#changes = [];
    if (Date.now() - this.#foundAt >= this.#args.freshFor) this.#ask("topics", () => this.#find());
    for (const broker of brokers) this.#ask(broker, () => this.#fetch(broker));
    return batch;
  }

  close(): void {
    this.#isClosed = true;
    this.#args.client.close(true).catch(() => undefined);
  }

  /** Starts a request unless it is on its way. A failed one is repeated after a pause: brokers restart, and leaders change. */
  #ask(whom: number | "topics", request: () => Promise<void>): void {
    if (this.#asked.has(whom)) return;
    this.#asked.add(whom);
    const done = () => {
      this.#asked.delete(whom);
      this.#args.wake();
    };
    request().then(done, (error: Error) => {
      if (this.#isClosed) return;
      if (findErrorBy(error, "apiId", "OFFSET_OUT_OF_RANGE")) this.#isLost = true;
      else if (explain(error) !== this.#lastError) this.#args.tell(`Kafka: ${explain(error)}`);
      this.#lastError = explain(error);
      setTimeout(done, 500);
    });
  }

  async #find(): Promise<void> {
    const topics = await this.#args.find();
    for (const { name, id, leaders } of topics) {
      const position = (this.#positions[name] ??= { id, offsets: [] });
      // The topic was deleted, and has been created again.
      if (position.id !== id) this.#isLost = true;
      while (position.offsets.length < leaders.length) position.offsets.push(0);
    }
    this.#topics = topics;
    this.#foundAt = Date.now();
  }

  async #fetch(broker: number): Promise<void> {
    const ofTopic = ({ name, id, leaders }: Topic) => ({
      topicId: id,
      partitions: leaders.flatMap((leader, partition) => {
        const fetchOffset = BigInt(this.#positions[name]?.offsets[partition] ?? 0);
        const epochs = { currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
        return leader === broker ? [{ partition, fetchOffset, partitionMaxBytes: maxBytes, ...epochs }] : [];
      }),
    });
    const topics = this.#topics.map(ofTopic).filter(({ partitions }) => partitions.length > 0);
    const limits = { minBytes: 1, maxBytes, maxWaitTime: 500 };
    const { responses } = await this.#args.client.fetch({ node: broker, topics, isolationLevel: 0, ...limits });
    const reachedEnds = responses.flatMap(({ topicId, partitions }) => {
      const topic = this.#topics.find(({ id }) => id === topicId);
      return topic ? partitions.map((partition) => this.#receive(topic, partition)) : [];
    });
    this.#answers.set(broker, { at: Date.now(), isAtEnd: reachedEnds.every(Boolean) });
  }

  /** @returns whether the partition has no further event */
  #receive(
    { name, watched }: Topic,
    { partitionIndex, records, highWatermark }: fetchV17.FetchResponsePartition,
  ): boolean {
    const offsets = this.#positions[name]?.offsets ?? [];
    const table = watched[0]?.table;
    for (const batch of records ?? []) {
      const [first, wanted] = [Number(batch.firstOffset), offsets[partitionIndex] ?? 0];
      // A batch may begin before the position.
      const news =
        batch.attributes & controlBatch ? [] : batch.records.filter((each) => first + each.offsetDelta >= wanted);
      for (const { value, timestampDelta } of news) {
        const change = table === undefined ? undefined : changeOf(String(value), table, watched);
        if (change) this.#changes.push(change);
        if (table === undefined)
          this.#heartbeatAt = Math.max(this.#heartbeatAt ?? 0, Number(batch.firstTimestamp + timestampDelta));
      }
      offsets[partitionIndex] = Math.max(wanted, first + batch.lastOffsetDelta + 1);
    }
    return (offsets[partitionIndex] ?? 0) >= highWatermark;
  }
}
