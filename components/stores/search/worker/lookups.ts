/** Finds the documents that a changed row leads to, a page at a time: a category with many products holds up nothing else. */
import type { KeyPath } from "./catalog/description.ts";
import type { Change, Question, Source } from "./parts.ts";

/** A question whose answer has further pages. */
export interface Lookup extends Question {
  after?: string | undefined;
  /** Time of the change that it is for. */
  at: number;
  /** Counts the tables between the changed one and this one. */
  hops: number;
  /** Time of a further change after the first page. Starting again at once would never end for a row that changes often. */
  again?: number | undefined;
}

/** Rows can refer to each other in a circle. */
const maxHops = 10;
/** These limits keep a round short, because other changes wait for it. */
const most = { questions: 100, values: 200 };

const keyOf = ({ table, column, value, yields }: Question) => JSON.stringify([table, column, value, yields]);

export class Lookups {
  readonly #keyPaths: readonly KeyPath[];
  /** The lookups take turns in the order of this map. */
  readonly #open = new Map<string, Lookup>();

  constructor(keyPaths: readonly KeyPath[], open: readonly Lookup[]) {
    this.#keyPaths = keyPaths;
    // Lookups of a former declaration may name columns that can no longer be read.
    const isDeclared = ({ table, column, yields }: Lookup) =>
      keyPaths.some(({ via }) => via?.table === table && via.column === column) &&
      this.#watched(table).includes(yields);
    for (const lookup of open.filter(isDeclared)) this.#open.set(keyOf(lookup), lookup);
  }

  get open(): Lookup[] {
    return [...this.#open.values()];
  }

  /** Returns the document ids that an event contains, and queues lookups for those that it only leads to. */
  follow({ table, values, at }: Change): string[] {
    return values.flatMap(({ column, value }) => this.#reach({ table, column, value }, at, 0));
  }

  /** Asks the next questions. Resolves with the ids of documents among the answers. */
  async advance(source: Source): Promise<string[]> {
    const asked = this.open.slice(0, most.questions);
    if (asked.length === 0) return [];
    const limit = Math.floor(most.values / asked.length);
    const answers = await source.lookUp(asked, limit);
    const found = asked.map((lookup, index) => ({ ...lookup, values: answers[index] ?? [] }));
    for (const { values, again, ...lookup } of found) {
      const key = keyOf(lookup);
      this.#open.delete(key);
      if (values.length === limit) this.#open.set(key, { ...lookup, again, after: values.at(-1) });
      else if (again !== undefined) this.#open.set(key, { ...lookup, at: again, after: undefined });
    }
    return found.flatMap(({ table, yields, values, at, hops }) =>
      values.flatMap((value) => this.#reach({ table, column: yields, value }, at, hops + 1)),
    );
  }

  #watched(table: string): string[] {
    return [...new Set(this.#keyPaths.filter((keyPath) => keyPath.table === table).map(({ column }) => column))];
  }

  #reach({ table, column, value }: Omit<Question, "yields">, at: number, hops: number): string[] {
    const keyPaths = this.#keyPaths.filter((keyPath) => keyPath.table === table && keyPath.column === column);
    for (const { via } of hops < maxHops ? keyPaths : []) {
      if (via) for (const yields of this.#watched(via.table)) this.#note({ ...via, value, yields, at, hops });
    }
    return keyPaths.some(({ via }) => !via) ? [value] : [];
  }

  #note(lookup: Lookup): void {
    const known = this.#open.get(keyOf(lookup));
    if (!known) {
      this.#open.set(keyOf(lookup), lookup);
      return;
    }
    known.hops = Math.min(known.hops, lookup.hops);
    if (known.after !== undefined) known.again ??= lookup.at;
  }
}
