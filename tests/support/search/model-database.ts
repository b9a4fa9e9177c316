/** A database in memory with a view of five tables, and the events of its transactions. */
import { linksOf } from "../../../components/settings/search-links.ts";
import type { Declaration } from "../../../components/stores/search/worker/config.ts";
import type { KeyPath } from "../../../components/stores/search/worker/catalog/description.ts";
import type { Change, Document, Source } from "../../../components/stores/search/worker/parts.ts";

export type Row = Readonly<{ id: number; name: string; ref: number }>;
export type Table = "s.categories" | "s.products" | "s.tags" | "s.variants" | "s.prices";
type Tables = Readonly<Record<Table, ReadonlyMap<number, Row>>>;

export const declared: Declaration = {
  name: "products",
  documents: "s.documents",
  schema: { fields: [{ name: "name", type: "string" }] },
  links: linksOf({
    "s.products": "id",
    "s.tags": "ref",
    "s.variants": "ref",
    "s.prices": "ref = s.variants.id",
    "s.categories": ["id = s.products.ref", "id = s.categories.ref"],
  }),
};
const keyPaths = declared.links as readonly KeyPath[];

/** A change of a row: without `after` it is deleted, and without both the table is truncated. */
export interface Write {
  readonly table: Table;
  readonly id?: number;
  readonly after?: Row;
}

const empty = new Map<number, Row>();
const ascending = (values: Iterable<number>) => [...new Set(values)].sort((a, b) => a - b);
const page = (values: Iterable<number>, after: string | undefined, limit: number) =>
  ascending(values)
    .filter((value) => value > Number(after ?? -1))
    .slice(0, limit)
    .map(String);

export class ModelDatabase implements Source {
  tables: Tables = {
    "s.categories": empty,
    "s.products": empty,
    "s.tags": empty,
    "s.variants": empty,
    "s.prices": empty,
  };
  /** What the catalog says. */
  catalog = { shape: "1", log: "1", storage: "1" };
  /** Close to where the ids wrap around. */
  transaction = 2 ** 32 - 20;
  /** The tables after a transaction whose commit waits for a replica. */
  #committed: Tables | undefined;

  /** Commits. Readers see it after `show`. */
  commit(writes: readonly Write[]): Change[] {
    this.show();
    const transaction = this.transaction;
    const tables = { ...this.tables };
    const changes = writes.map(({ table, id, after }): Change => {
      const before = id === undefined ? undefined : tables[table].get(id);
      const rows = new Map(id === undefined ? [] : tables[table]);
      const replaced = after && rows.get(after.id);
      if (id !== undefined) rows.delete(id);
      if (after) rows.set(after.id, after);
      tables[table] = rows;
      const columns = keyPaths.filter((keyPath) => keyPath.table === table).map(({ column }) => column as "id" | "ref");
      const values = [before, replaced, after].flatMap((row) =>
        row ? columns.map((column) => ({ column, value: String(row[column]) })) : [],
      );
      return { table, at: Date.now(), transaction, isTruncate: id === undefined, values };
    });
    this.#committed = tables;
    return changes;
  }

  show(): void {
    if (!this.#committed) return;
    [this.tables, this.#committed] = [this.#committed, undefined];
    this.transaction = (this.transaction + 1) >>> 0;
  }

  /** The view. It leaves out products that are called `hidden`. */
  documents(ids: Iterable<number> = this.tables["s.products"].keys()): Document[] {
    const { tables } = this;
    const of = (table: Table, id: number) => [...tables[table].values()].filter(({ ref }) => ref === id);
    const names = (rows: readonly Row[]) => rows.map(({ name }) => name).sort();
    return ascending(ids).flatMap((id) => {
      const product = tables["s.products"].get(id);
      if (!product || product.name === "hidden") return [];
      const category = tables["s.categories"].get(product.ref);
      const document = {
        id: String(id),
        name: product.name,
        shape: this.catalog.shape,
        categories: [category?.name, category && tables["s.categories"].get(category.ref)?.name],
        tags: names(of("s.tags", id)),
        prices: names(of("s.variants", id).flatMap((variant) => of("s.prices", variant.id))),
      };
      return [{ id: document.id, json: JSON.stringify(document) }];
    });
  }

  inspect: Source["inspect"] = () =>
    Promise.resolve({
      plan: { documents: declared.documents, fields: declared.schema.fields, keyPaths, ...this.catalog },
      problems: [],
    });

  snapshot: Source["snapshot"] = () =>
    Promise.resolve({ end: this.transaction, running: [], next: (this.transaction + (this.#committed ? 1 : 0)) >>> 0 });

  count: Source["count"] = () => Promise.resolve(this.tables["s.products"].size);

  ids: Source["ids"] = (_, after, limit) => Promise.resolve(page(this.tables["s.products"].keys(), after, limit));

  rows: Source["rows"] = (_, ids) => Promise.resolve({ ids, documents: this.documents(ids.map(Number)), refused: [] });

  lookUp: Source["lookUp"] = (questions, limit) =>
    Promise.resolve(
      questions.map(({ table, column, value, yields, after }) => {
        const rows = [...this.tables[table as Table].values()].filter(
          (row) => String(row[column as keyof Row]) === value,
        );
        return page(
          rows.map((row) => row[yields as "id" | "ref"]),
          after,
          limit,
        );
      }),
    );
}
