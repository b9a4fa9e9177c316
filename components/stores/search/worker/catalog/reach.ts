/** Checks that the lines lead from every row in a join to the document's id, and finds those that are missing. */
import {
  concatenationOf,
  isTuple,
  partsOf,
  tupleOf,
  type Key,
  type KeyPart,
} from "../../../../settings/search-links.ts";
import { isKeyType, type Description, type KeyPath } from "./description.ts";
import type { Join, Read, Term } from "./joins.ts";

export interface Reach {
  /** The given lines that lead somewhere. */
  readonly used: ReadonlySet<KeyPath>;
  readonly missing: readonly KeyPath[];
  /** Tables with rows from which no line can lead. */
  readonly unreachable: ReadonlySet<string>;
}

type IsEqual = (a: Term | undefined, b: Term | undefined) => boolean;

/** Union-find over the join's equalities, and over those that follow from them. */
function equalityIn({ reads, equalities }: Join): IsEqual {
  const parents = new Map<string, string>();
  const root = (name: string): string => (parents.has(name) ? root(parents.get(name) ?? "") : name);
  const atomOf = (each: number | string) => (typeof each === "number" ? root(String(each)) : JSON.stringify(each));
  const classOf = (term: Term) => root(term.map(atomOf).join(" "));
  const isEqual: IsEqual = (a, b) => a !== undefined && b !== undefined && classOf(a) === classOf(b);
  const unite = (a: Term, b: Term) => {
    // A column stays the root, so that the concatenations that contain it keep their names.
    const [kept, merged] = /^\d+$/.test(classOf(a)) ? [classOf(a), classOf(b)] : [classOf(b), classOf(a)];
    if (kept !== merged) parents.set(merged, kept);
  };
  const isSameRow = (a: Read, b: Read) => {
    const key = a.table === b.table ? a.table.columns.filter(({ isInKey }) => isInKey) : [];
    return key.length > 0 && key.every(({ name }) => isEqual(a.columns.get(name), b.columns.get(name)));
  };
  for (let [round, size] = [0, -1]; size < parents.size && round <= reads.length; round++) {
    size = parents.size;
    for (const [a, b] of equalities) unite(a, b);
    for (const a of reads) {
      for (const b of reads.filter((each) => each !== a && isSameRow(a, each))) {
        for (const [name, term] of a.columns) unite(term, b.columns.get(name) ?? term);
      }
    }
  }
  return isEqual;
}

/** One term, or one for each column of a tuple. */
function termsOf({ columns }: Read, key: Key): Term[] {
  const terms = partsOf(key).map((part) => ("text" in part ? [...part.text] : (columns.get(part.column) ?? [])));
  return isTuple(key) ? terms : [terms.flat()];
}

const usableColumns = ({ table }: Read) =>
  table.columns.filter((column) => isKeyType(column) && !column.isGenerated).map(({ name }) => name);

class Search {
  readonly #join: Join;
  readonly #description: Description;
  readonly #isEqual: IsEqual;
  /** The reads that lead to the document. */
  readonly #reached = new Set<Read>();

  constructor(join: Join, description: Description) {
    this.#join = join;
    this.#description = description;
    this.#isEqual = equalityIn(join);
  }

  get open(): Read[] {
    return this.#join.reads.filter((read) => !this.#reached.has(read));
  }

  /** Follows lines as far as they lead. Returns those that do. */
  follow(keyPaths: readonly KeyPath[]): KeyPath[] {
    for (let next; (next = this.open.find((read) => keyPaths.some((keyPath) => this.#leads(keyPath, read))));)
      this.#reached.add(next);
    return keyPaths.filter((keyPath) => this.#join.reads.some((read) => this.#leads(keyPath, read)));
  }

  /** A line that reaches a further read: straight to the id, or else by the most columns, of which a tenant's is only one. */
  suggest(): KeyPath | undefined {
    const [direct] = this.open.flatMap((read) => this.#toId(read) ?? []);
    const indirect = this.open.flatMap((read) =>
      [...this.#reached].flatMap((other) => this.#toRead(read, other) ?? []),
    );
    return direct ?? indirect.sort((a, b) => partsOf(b.column).length - partsOf(a.column).length)[0];
  }

  #leads(keyPath: KeyPath, read: Read): boolean {
    const { table, column, via } = keyPath;
    if (table !== read.table.name) return false;
    const own = termsOf(read, column);
    if (!via) return this.#isEqual(own[0], this.#join.id) || this.#isShortcut(keyPath, read);
    // The view says nothing of a table that it does not read.
    if (!this.#description.relations.some(({ name, isRead }) => name === via.table && isRead)) return true;
    return [...this.#reached].some(
      (other) =>
        other.table.name === via.table && termsOf(other, via.column).every((term, n) => this.#isEqual(term, own[n])),
    );
  }

  /** A table that the view joins through others may have the id too, in a foreign key that the view does not use. */
  #isShortcut({ table, column }: KeyPath, read: Read): boolean {
    const { reads, id } = this.#join;
    if (this.#toId(read) || reads.some((other) => other !== read && other.table === read.table)) return false;
    if (![...this.#reached].some((other) => other !== read && this.#toRead(read, other))) return false;
    return this.#description.references
      .filter(({ from }) => from.table === table && from.column === column)
      .some(({ to }) =>
        reads.some(
          (other) =>
            other.table.name === to.table &&
            this.#isEqual(other.columns.get(to.column), id) &&
            !this.#toRead(read, other),
        ),
      );
  }

  #columnWith(read: Read, term: Term | undefined): string | undefined {
    return usableColumns(read).find((name) => this.#isEqual(read.columns.get(name), term));
  }

  #toId(read: Read): KeyPath | undefined {
    const table = read.table.name;
    const whole = this.#columnWith(read, this.#join.id);
    if (whole !== undefined) return { table, column: whole };
    const parts: KeyPart[] = [];
    for (const each of this.#join.id) {
      const last = parts.at(-1);
      const column = typeof each === "number" ? this.#columnWith(read, [each]) : undefined;
      if (column !== undefined) parts.push({ column });
      else if (typeof each === "number") return undefined;
      else if (last && "text" in last) parts[parts.length - 1] = { text: last.text + each };
      else parts.push({ text: each });
    }
    return parts.some((part) => "column" in part) ? { table, column: concatenationOf(parts) } : undefined;
  }

  #toRead(read: Read, other: Read): KeyPath | undefined {
    const partner = (name: string) => this.#columnWith(other, read.columns.get(name));
    const own = usableColumns(read).filter((name) => partner(name) !== undefined);
    if (own.length === 0) return undefined;
    const via = { table: other.table.name, column: tupleOf(own.flatMap((name) => partner(name) ?? [])) };
    return { table: read.table.name, column: tupleOf(own), via };
  }
}

export function reachOf(joins: readonly Join[], keyPaths: readonly KeyPath[], description: Description): Reach {
  const [used, unreachable, missing] = [new Set<KeyPath>(), new Set<string>(), [] as KeyPath[]];
  for (const join of joins) {
    const search = new Search(join, description);
    for (let left = Infinity; ;) {
      for (const keyPath of search.follow([...keyPaths, ...missing])) used.add(keyPath);
      // A column whose name no line can have leads nowhere.
      const next = search.open.length < left && search.suggest();
      if (!next) break;
      left = search.open.length;
      missing.push(next);
    }
    for (const { table } of search.open) unreachable.add(table.name);
  }
  return { used, missing, unreachable };
}
