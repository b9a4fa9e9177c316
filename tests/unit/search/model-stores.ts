/** Kafka and Typesense in memory. */
import type { Change, Index, Log, Positions } from "../../../components/stores/search/worker/parts.ts";

/** Topics of one partition. */
export class ModelLog implements Log {
  readonly #topics = new Map<
    string,
    { start: number; readonly events: { readonly change: Change; readonly at: number }[] }
  >();

  append(change: Change): void {
    const topic = this.#topics.get(change.table) ?? { start: 0, events: [] };
    topic.events.push({ change, at: Date.now() });
    this.#topics.set(change.table, topic);
  }

  expire(): void {
    for (const topic of this.#topics.values()) topic.start = topic.events.length;
  }

  recent: Log["recent"] = () => {
    const offsets = [...this.#topics].map(([name, { start, events }]) => {
      const old = events.filter(({ at }) => at < Date.now() - 60_000).length;
      return [name, { id: name, offsets: [Math.max(start, old)] }] as const;
    });
    return Promise.resolve(Object.fromEntries(offsets));
  };

  read: Log["read"] = (_, from) => {
    let positions: Positions = from;
    const take = () => {
      const batch = {
        changes: [] as Change[],
        isAtEnd: true,
        isLost: false,
        heardAt: Date.now(),
        heartbeatAt: Date.now(),
      };
      for (const [name, { start, events }] of this.#topics) {
        const offset = positions[name]?.offsets[0] ?? 0;
        const some = offset < start ? [] : events.slice(offset, offset + 3);
        batch.changes.push(...some.map(({ change }) => change));
        batch.isLost ||= offset < start;
        batch.isAtEnd &&= offset + some.length === events.length;
        positions = { ...positions, [name]: { id: name, offsets: [offset + some.length] } };
      }
      return { ...batch, positions };
    };
    return { take, close: () => undefined };
  };
}

export interface Content {
  readonly collections: Map<string, Map<string, string>>;
  alias?: string;
  state?: string;
}

export class ModelIndex implements Index {
  content: Content = { collections: new Map() };
  /** The state that the worker has last read or written. */
  lastKnown: string | undefined;
  used = 0;
  isReplicated = true;
  /** Whether a document is refused. */
  refuses: (json: string) => boolean = () => false;

  /** What a search for the alias finds. */
  get searched(): ReadonlyMap<string, string> | undefined {
    return this.content.collections.get(this.content.alias ?? "");
  }

  #of(name: string): Map<string, string> {
    const found = this.content.collections.get(name);
    if (!found) throw new Missing(`there is no collection ${name}`);
    return found;
  }

  collections = () => Promise.resolve(new Map([...this.content.collections].map(([name, { size }]) => [name, size])));
  create = (name: string) => Promise.resolve(void this.content.collections.set(name, new Map()));
  drop = (name: string) => Promise.resolve(void this.content.collections.delete(name));
  target = () => Promise.resolve(this.content.alias);
  point = (_: string, name: string) => Promise.resolve(void (this.content.alias = name));
  copyTuning = () => Promise.resolve();
  isOnAllNodes = () => Promise.resolve(this.isReplicated);
  memory = () => Promise.resolve({ used: this.used, limit: 2 ** 30 });
  state = () => Promise.resolve((this.lastKnown = this.content.state));
  save = (_: string, state: string) => Promise.resolve(void (this.lastKnown = this.content.state = state));

  write: Index["write"] = (name, documents) => {
    for (const { id, json } of documents) if (!this.refuses(json)) this.#of(name).set(id, json);
    return Promise.resolve(
      documents.filter(({ json }) => this.refuses(json)).map(({ id }) => ({ id, reason: "it is bad" })),
    );
  };

  remove: Index["remove"] = (name, ids) => Promise.resolve(ids.forEach((id) => this.#of(name).delete(id)));

  stored: Index["stored"] = (name, ids) =>
    ReadableStream.from(
      ids.filter((id) => this.#of(name).has(id)).map((id) => ({ id, json: this.#of(name).get(id) ?? "" })),
    );

  ids: Index["ids"] = (name) => ReadableStream.from([[...this.#of(name).keys()]]);
}

/** What a store does to the worker, unlike a fault of the worker or of the test. */
export class Failure extends Error {}

/** Typesense's answer 404, after which a worker goes on. */
export class Missing extends Error {}
