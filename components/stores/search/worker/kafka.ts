/**
 * Reads Debezium's topics for all collections, with one metadata request and one fetch at a time from each broker. No reader
 * joins a group or commits offsets: each generation has its own positions, in Typesense.
 */
import { setTimeout as pause } from "node:timers/promises";
import { heartbeatTopic } from "../../../contract/topics.ts";
import type { Brokers, Metadata, Partition, Wanted } from "./brokers.ts";
import type { ColumnName } from "./catalog/description.ts";
import { explain } from "./errors.ts";
import { changeOf } from "./events.ts";
import type { Change, Log, Positions } from "./parts.ts";
import { keyOf, TopicReader, type Answer, type Watched } from "./reader.ts";

/** These pauses are in milliseconds. `least` lets events gather between two fetches. */
const pauses = { metadata: 1000, fetch: 500, least: 20, failed: 500, repeatedError: 60_000 };

function partitionsOf(watched: Watched, metadata: Metadata): Partition[] | Error {
  const found = [...watched.keys()].flatMap<Partition | Error>((topic) => metadata.get(topic) ?? []);
  return found.find((each) => each instanceof Error) ?? (found as Partition[]);
}

/** Readers that watch the same columns share the parsed events. */
function deliver(fetched: Answer, readers: readonly TopicReader[]): void {
  const parsed = new Map<string, readonly (Change | undefined)[]>();
  const changesOf = (watched: readonly ColumnName[]) => {
    const [key, table] = [JSON.stringify(watched), watched[0]?.table ?? ""];
    const changes = parsed.get(key) ?? fetched.records.map(({ value }) => changeOf(String(value), table, watched));
    parsed.set(key, changes);
    return changes;
  };
  for (const reader of readers) reader.receive(fetched, changesOf);
}

/** What the readers need of one partition. */
interface Demand {
  readonly partition: Wanted;
  readonly offsets: Set<number>;
  readonly readers: TopicReader[];
}

export class Topics {
  /** Kafka has the events of all commits until this time, as PostgreSQL has last said. */
  capturedUntil = 0;
  readonly #brokers: Brokers;
  readonly #prefix: string;
  readonly #logLine: (line: string) => void;
  readonly #readers = new Set<TopicReader>();
  /** The brokers that are being fetched from. */
  readonly #polled = new Set<number>();
  /** A partition with an error is left out until this time, because its error makes Kafka answer the whole fetch at once. */
  readonly #retryAt = new Map<string, number>();
  readonly #loggedAt = new Map<string, number>();
  #isWatching = false;

  constructor(brokers: Brokers, topicPrefix: string, logLine: (line: string) => void) {
    this.#brokers = brokers;
    this.#prefix = topicPrefix;
    this.#logLine = logLine;
  }

  close(): Promise<unknown> {
    this.#readers.clear();
    return this.#brokers.close();
  }

  /** @param wake called when a reader of this log has news */
  logFor(wake: () => void): Log {
    return {
      recent: (columns) => this.#recent(this.#watched(columns)),
      read: (columns, from) => {
        const reader = new TopicReader(this.#watched(columns), from, wake);
        this.#readers.add(reader);
        if (!this.#isWatching) void this.#watch();
        return { take: () => reader.take(), close: () => void this.#readers.delete(reader) };
      },
    };
  }

  #watched(columns: readonly ColumnName[]): Watched {
    const ofTable = (name: string) =>
      [`${this.#prefix}.${name}`, columns.filter(({ table }) => table === name)] as const;
    // The heartbeats' topic always exists, so it shows that Kafka has lost its data also while no table changes.
    return new Map([[heartbeatTopic(this.#prefix), []], ...columns.map(({ table }) => ofTable(table))]);
  }

  async #recent(watched: Watched): Promise<Positions> {
    const partitions = partitionsOf(watched, await this.#brokers.metadata([...watched.keys()]));
    if (partitions instanceof Error) throw partitions;
    const time = Date.now() - 60_000;
    const positions: Record<string, { id: string; offsets: number[] }> = {};
    for (const partition of partitions) {
      const { offsets } = (positions[partition.topic] ??= { id: partition.topicId, offsets: [] });
      offsets.push(await this.#brokers.offsetAt(partition, time));
    }
    return positions;
  }

  /** Finds new topics, partitions and leaders while there are readers. */
  async #watch(): Promise<void> {
    for (this.#isWatching = true; this.#readers.size > 0; await pause(pauses.metadata)) {
      await this.#assign([...this.#readers]).catch((error: unknown) => this.#logError(error));
    }
    this.#isWatching = false;
  }

  async #assign(readers: readonly TopicReader[]): Promise<void> {
    const { capturedUntil } = this;
    const metadata = await this.#brokers.metadata([...new Set(readers.flatMap(({ watched }) => [...watched.keys()]))]);
    const leaders = new Set<number>();
    for (const reader of readers) {
      const partitions = partitionsOf(reader.watched, metadata);
      if (partitions instanceof Error) {
        this.#logError(partitions);
        continue;
      }
      reader.assign(partitions, capturedUntil);
      for (const { leader } of partitions) leaders.add(leader);
    }
    for (const leader of leaders) if (!this.#polled.has(leader)) void this.#poll(leader);
  }

  /** Each broker has its own loop: one that is lost holds up only its partitions. */
  async #poll(broker: number): Promise<void> {
    this.#polled.add(broker);
    for (let round = 0; this.#readers.size > 0; round++) {
      const started = Date.now();
      try {
        if (await this.#fetch(broker, round)) await pause(Math.max(0, started + pauses.least - Date.now()));
      } catch (error) {
        this.#logError(error);
        await pause(pauses.failed);
      }
    }
    this.#polled.delete(broker);
  }

  /** Resolves with whether the broker has nothing more. */
  async #fetch(broker: number, round: number): Promise<boolean> {
    const demands = this.#demands(broker);
    if (demands.size === 0) return true;
    const all = [...demands.values()];
    // Kafka guarantees records only for the first partition that has some, and a request has one offset for each partition. So
    // the offsets rotate with each round, and the partitions at random, which keeps the two rotations independent.
    const first = Math.floor(Math.random() * all.length);
    const wanted = [...all.slice(first), ...all.slice(0, first)].map(({ partition, offsets }) => ({
      ...partition,
      offset: [...offsets][round % offsets.size] ?? 0,
    }));
    const areTogether = all.every(({ offsets }) => offsets.size === 1);
    const { capturedUntil } = this;
    const answers = await this.#brokers.fetch(broker, wanted, areTogether ? pauses.fetch : 1);
    for (const fetched of answers) {
      deliver({ ...fetched, capturedUntil }, demands.get(keyOf(fetched))?.readers ?? []);
      if (fetched.error === undefined || fetched.error === "OFFSET_OUT_OF_RANGE") continue;
      this.#retryAt.set(keyOf(fetched), Date.now() + pauses.failed);
      this.#logError(`${fetched.topic}: ${fetched.error}`);
    }
    return areTogether && answers.every(({ next, end }) => next >= end);
  }

  #demands(broker: number): Map<string, Demand> {
    const demands = new Map<string, Demand>();
    for (const reader of this.#readers) {
      for (const partition of reader.wanted(broker)) {
        const key = keyOf(partition);
        if (Date.now() < (this.#retryAt.get(key) ?? 0)) continue;
        const demand: Demand = demands.get(key) ?? { partition, offsets: new Set(), readers: [] };
        demand.offsets.add(partition.offset);
        demand.readers.push(reader);
        demands.set(key, demand);
      }
    }
    return demands;
  }

  #logError(error: unknown): void {
    const line = `Kafka: ${explain(error)}`;
    if (this.#readers.size === 0 || Date.now() < (this.#loggedAt.get(line) ?? 0) + pauses.repeatedError) return;
    this.#loggedAt.set(line, Date.now());
    this.#logLine(line);
  }
}
