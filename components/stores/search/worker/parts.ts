/** What a collection needs of PostgreSQL, Kafka and Typesense. */
import type { Declaration } from "./config.ts";
import type { ColumnName } from "./catalog/description.ts";
import type { Inspection } from "./catalog/plan.ts";
import type { Snapshot } from "./snapshot.ts";

/** A row of the view, as JSON. */
export interface Document {
  readonly id: string;
  readonly json: string;
}

/** A row that cannot become a document. */
export interface Refused {
  readonly id: string;
  readonly reason: string;
}

/** What the view has for some ids. */
export interface Page {
  readonly ids: readonly string[];
  readonly documents: readonly Document[];
  readonly refused: readonly Refused[];
}

/** Asks for the values of `yields` in the rows of a table whose column has a value. */
export interface Question extends ColumnName {
  readonly value: string;
  readonly yields: string;
  /** The last value of the former page. */
  readonly after?: string | undefined;
}

/** The primary, for one collection. */
export interface Source {
  /** Describes the lock that a call is waiting for. */
  readonly waitsFor?: string | undefined;
  inspect(declared: Declaration): Promise<Inspection>;
  snapshot(): Promise<Snapshot>;
  count(view: string): Promise<number>;
  /** The next ids in their order. */
  ids(view: string, after: string | undefined, limit: number): Promise<readonly string[]>;
  /** Reads the rows of the first ids: as many as fit in a few megabytes, and at least one. */
  rows(view: string, ids: readonly string[]): Promise<Page>;
  /** Returns the next distinct values for each question, sorted. */
  lookUp(questions: readonly Question[], limit: number): Promise<readonly (readonly string[])[]>;
}

/** Maps each topic to its id and the next offset of each partition. A topic that is not listed is read from its first event. */
export type Positions = Readonly<Record<string, { readonly id: string; readonly offsets: readonly number[] }>>;

/** What search takes from an event. */
export interface Change {
  readonly table: string;
  /** Time of the commit, in milliseconds. */
  readonly at: number;
  /** A row that a snapshot has read has no transaction. */
  readonly transaction: number | undefined;
  readonly isTruncate: boolean;
  /** The watched keys, before and after. A tuple is a JSON array of texts. */
  readonly values: readonly { readonly column: string; readonly value: string }[];
}

export interface Batch {
  readonly changes: readonly Change[];
  /** These are the positions after the changes. */
  readonly positions: Positions;
  /** Whether Kafka had no further event when it was asked. */
  readonly isAtEnd: boolean;
  /** Whether events at the positions are gone. */
  readonly isLost: boolean;
  /** Every broker has answered since this time. */
  readonly heardAt: number;
  /** The events of all commits until this heartbeat are in this batch, or in earlier ones. The time is PostgreSQL's. */
  readonly heartbeatAt: number | undefined;
}

export interface Reader {
  /** Returns what has arrived since the last call, without waiting. */
  take(): Batch;
  close(): void;
}

/** Debezium's topics. */
export interface Log {
  /** Returns the positions of a minute ago: the transactions of earlier events are visible by now. */
  recent(watched: readonly ColumnName[]): Promise<Positions>;
  read(watched: readonly ColumnName[], from: Positions): Reader;
}

/** Typesense. Collections are named by their own names, never by an alias. */
export interface Index {
  /** The number of documents, by collection. */
  collections(): Promise<ReadonlyMap<string, number>>;
  create(collection: string, schema: Declaration["schema"]): Promise<void>;
  drop(collection: string): Promise<void>;
  target(alias: string): Promise<string | undefined>;
  point(alias: string, collection: string): Promise<void>;
  /** Gives a collection the synonyms and curations that searches for the alias have now. */
  copyTuning(alias: string, collection: string): Promise<void>;
  write(collection: string, documents: readonly Document[]): Promise<readonly Refused[]>;
  remove(collection: string, ids: readonly string[]): Promise<void>;
  stored(collection: string, ids: readonly string[]): AsyncIterable<Document>;
  /** All ids, in pages. */
  ids(collection: string): AsyncIterable<readonly string[]>;
  /** Whether every node that answers has as many documents as the leader. */
  isOnAllNodes(collection: string): Promise<boolean>;
  /** Bytes that a node uses, and that its pod may use. */
  memory(): Promise<{ readonly used: number; readonly limit: number }>;
  state(alias: string): Promise<string | undefined>;
  save(alias: string, state: string): Promise<void>;
}

export interface Parts {
  readonly source: Source;
  readonly log: Log;
  readonly index: Index;
  /** Writes a line to the pod's log. */
  readonly logLine: (line: string) => void;
}
