/** The lines under a collection's `changes`. The workers import this file too. */

/** As PostgreSQL stores it: `productId` is the column that SQL calls `"productId"`. */
const name = "[A-Za-z_][A-Za-z0-9_]{0,62}";
export const tableForm = `(?!pg_)${name}\\.${name}`;
const literal = "'(?:[^'\\0]|'')*'";
const part = `(?:${name}|${literal})(?:::text)?`;
const columns = `${name}|\\( *${name}(?: *, *${name})+ *\\)`;
const idForm = new RegExp(`^(?:${name}|${part}(?: *\\|\\| *${part})+)$`);
const viaForm = new RegExp(`^(?:(${columns}) *= *)?(${tableForm})\\.(${columns})$`);
const parts = new RegExp(`(${name}|${literal})(?:::text)?`, "g");

/** A value of a row: `id`, the tuple `(shop_id, id)`, or the text `shop_id || '-' || id`. */
export type Key = string;

export type KeyPart = { readonly column: string } | { readonly text: string };

export const isTuple = (key: Key): boolean => key.startsWith("(");

export function partsOf(key: Key): KeyPart[] {
  if (!isTuple(key) && !key.includes("||")) return [{ column: key }];
  return [...key.matchAll(parts)].map(([, each = ""]) =>
    each.startsWith("'") ? { text: each.slice(1, -1).replaceAll("''", "'") } : { column: each },
  );
}

export const columnsOf = (key: Key): string[] => partsOf(key).flatMap((each) => ("column" in each ? each.column : []));

export const tupleOf = (names: readonly string[]): Key => (names.length > 1 ? `(${names.join(", ")})` : names.join());

export const concatenationOf = (all: readonly KeyPart[]): Key =>
  all.map((each) => ("column" in each ? each.column : `'${each.text.replaceAll("'", "''")}'`)).join(" || ");

/** How a changed row of a table leads to documents. */
export interface Link {
  readonly table: string;
  /** Of the changed row. @default the column that `via` refers to */
  readonly column?: Key;
  /** Rows that have its value here count as changed too. @default its value is the id of a document */
  readonly via?: { readonly table: string; readonly column: Key };
}

/** Undefined for a line of a wrong form. */
export function parseLine(line: string): Omit<Link, "table"> | undefined {
  if (idForm.test(line)) return columnsOf(line).length > 0 ? { column: concatenationOf(partsOf(line)) } : undefined;
  const [, own, table, other] = viaForm.exec(line) ?? [];
  if (!table || !other || columnsOf(other).length !== (own ? columnsOf(own).length : 1)) return undefined;
  return { ...(own && { column: tupleOf(columnsOf(own)) }), via: { table, column: tupleOf(columnsOf(other)) } };
}

/** The lines of `changes`, without those of a wrong form. */
export const linksOf = (changes: Readonly<Record<string, string | readonly string[]>>): Link[] =>
  Object.entries(changes).flatMap(([table, lines]) =>
    [lines]
      .flat()
      .flatMap((line) => parseLine(line) ?? [])
      .map((link) => ({ table, ...link })),
  );
