/** The positions of one generation in its topics, and the events that it has not taken yet. */
import type { Fetched, Partition, Wanted } from "./brokers.ts";
import type { ColumnName } from "./catalog/description.ts";
import type { Batch, Change, Positions } from "./parts.ts";

/** Beyond this many changes, events wait in Kafka, so a generation that is held up costs no memory. */
const maxChanges = 2000;

/** Maps each topic to the watched columns of its table. The heartbeat's topic has none. */
export type Watched = ReadonlyMap<string, readonly ColumnName[]>;

export interface Answer extends Fetched {
  /** The events of all commits until this time lie before `end`, because it was read before the request. */
  readonly capturedUntil: number;
}

/** How far a partition has been read. */
interface Progress {
  /** When Kafka last answered. */
  readonly at: number;
  readonly isAtEnd: boolean;
  /** The events of all commits until then have arrived. */
  readonly heartbeatAt: number;
  /** Later heartbeats, each with the offset at which it is reached: a busy partition may never be read to its end. */
  readonly ahead: readonly Pick<Answer, "capturedUntil" | "end">[];
}

function advanced(former: Progress | undefined, { capturedUntil, next, end }: Answer): Progress {
  const { heartbeatAt = 0, ahead = [] } = former ?? {};
  const known = ahead.at(-1)?.capturedUntil === capturedUntil ? ahead : [...ahead, { capturedUntil, end }];
  return {
    at: Date.now(),
    isAtEnd: next >= end,
    heartbeatAt: known.findLast((each) => next >= each.end)?.capturedUntil ?? heartbeatAt,
    ahead: known.filter((each) => next < each.end),
  };
}

export const keyOf = ({ topicId, index }: Partition): string => `${topicId} ${index}`;

export class TopicReader {
  readonly watched: Watched;
  readonly #wake: () => void;
  readonly #positions: Record<string, { readonly id: string; readonly offsets: number[] }>;
  readonly #answers = new Map<string, Progress>();
  #partitions: readonly Partition[] = [];
  #foundAt = 0;
  /** Commits until this time have events only in the known partitions. */
  #foundUntil = 0;
  #changes: Change[] = [];
  #isLost = false;

  /** @param wake called when there is something to take */
  constructor(watched: Watched, from: Positions, wake: () => void) {
    this.watched = watched;
    this.#wake = wake;
    this.#positions = structuredClone(from) as Record<string, { id: string; offsets: number[] }>;
  }

  take(): Batch {
    const answers = this.#partitions.map((partition) => this.#answers.get(keyOf(partition)));
    return {
      changes: this.#changes.splice(0),
      positions: structuredClone(this.#positions),
      isAtEnd: this.#foundAt > 0 && answers.every((answer) => answer?.isAtEnd),
      isLost: this.#isLost,
      heardAt: Math.min(this.#foundAt, ...answers.map((answer) => answer?.at ?? 0)),
      heartbeatAt: Math.min(this.#foundUntil, ...answers.map((answer) => answer?.heartbeatAt ?? 0)) || undefined,
    };
  }

  /** Records the current partitions of its topics. */
  assign(partitions: readonly Partition[], capturedUntil: number): void {
    for (const { topic, topicId, index } of partitions) {
      const position = (this.#positions[topic] ??= { id: topicId, offsets: [] });
      // The topic was deleted, and has been created again.
      if (position.id !== topicId) this.#isLost = true;
      position.offsets[index] ??= 0;
    }
    this.#partitions = partitions;
    this.#foundAt = Date.now();
    this.#foundUntil = capturedUntil;
  }

  /** Returns the partitions and offsets to fetch next from a broker. */
  wanted(broker: number): Wanted[] {
    if (this.#isLost || this.#changes.length >= maxChanges) return [];
    return this.#partitions
      .filter(({ leader }) => leader === broker)
      .map((partition) => ({ ...partition, offset: this.#positions[partition.topic]?.offsets[partition.index] ?? 0 }));
  }

  /**
   * Takes its share of an answer, which may have been fetched for a reader at another position.
   * @param changesOf the change in each record
   */
  receive(fetched: Answer, changesOf: (watched: readonly ColumnName[]) => readonly (Change | undefined)[]): void {
    const { topic, index, records, error } = fetched;
    const offsets = this.#positions[topic]?.offsets ?? [];
    const position = offsets[index] ?? 0;
    if (error === "OFFSET_OUT_OF_RANGE" && position === fetched.offset) this.#isLost = true;
    if (error !== undefined || position < fetched.offset || position > fetched.next) return;
    const watched = this.watched.get(topic) ?? [];
    const changes = watched.length > 0 && position < fetched.next ? changesOf(watched) : [];
    for (const [n, { offset }] of records.entries()) {
      if (offset >= position && changes[n]) this.#changes.push(changes[n]);
    }
    offsets[index] = fetched.next;
    this.#answers.set(keyOf(fetched), advanced(this.#answers.get(keyOf(fetched)), fetched));
    if (changes.length > 0) this.#wake();
  }
}
