/** The statements that read one collection's rows. Each gives way to the application's locks, and is tried again. */
import { setTimeout as pause } from "node:timers/promises";
import pg from "pg";
import { columnsOf, isTuple, partsOf, type Key } from "../../../settings/search-links.ts";
import { inspect, type Inspection } from "./catalog/plan.ts";
import type { Declaration } from "./config.ts";
import type { Document, Page, Question, Refused, Source } from "./parts.ts";
import { GaveWay, type Pace, type Primary } from "./primary.ts";
import type { Snapshot } from "./snapshot.ts";

/** One statement returns this many bytes of documents, plus the document that exceeds the limit. */
const maxBytes = 2_000_000;
const insufficientPrivilege = "42501";

const column = pg.escapeIdentifier;
const relation = (name: string) => name.split(".").map(pg.escapeIdentifier).join(".");

/** A key in SQL, with the value that it has in `Change`. */
function expressionOf(key: Key): string {
  const parts = partsOf(key).map((part) =>
    "text" in part ? pg.escapeLiteral(part.text) : `${column(part.column)}::text`,
  );
  if (parts.length === 1) return column(key);
  return isTuple(key) ? `to_json(array[${parts.join(", ")}])::text` : `(${parts.join(" || ")})`;
}

/** Whether some values are to blame for an error, not the statement: a subquery with two rows, a division by zero, a `raise`. */
const isOfValues = (error: unknown): error is pg.DatabaseError =>
  error instanceof pg.DatabaseError && /^(21|22|P0)/.test(error.code ?? "");

const split = <Item>(items: readonly Item[], most = Infinity) => {
  const at = Math.min(most, Math.ceil(items.length / 2));
  return [items.slice(0, at), items.slice(at)] as const;
};

/**
 * PostgreSQL computes a `with` query only as far as it is read, and so stops at the document that exceeds the limit; a second row
 * shows an id that comes twice. The parameter gets the type of the column, and so its index is used.
 */
const documentsOf = (view: string) => `
  with page as materialized (
    select *, row_number() over so_far as n, sum(octet_length(document)) over so_far as bytes
      from (select d.id::text, debezium.search_document(d.*, d.id::text) as document from ${relation(view)} d where d.id = any ($1) offset 0) found
    window so_far as (rows unbounded preceding)
  )
  select id, document, bytes::float8 from page limit (select n from page where bytes > ${maxBytes} and n > 1 limit 1)`;

export class ViewSource implements Source {
  readonly #primary: Primary;
  readonly #paces: Record<"count" | "ids" | "rows" | "lookUp", Pace> = { count: {}, ids: {}, rows: {}, lookUp: {} };
  /** Maps each waiting statement to its lock. */
  readonly #waits = new Map<object, string>();
  #last: { readonly input: string; readonly inspection: Inspection; readonly relations: readonly string[] } | undefined;

  constructor(primary: Primary) {
    this.#primary = primary;
  }

  get waitsFor(): string | undefined {
    return [...this.#waits.values()][0];
  }

  async inspect(declared: Declaration): Promise<Inspection> {
    const { revision, settings } = await this.#primary.catalog();
    const input = JSON.stringify([declared, revision, settings]);
    if (this.#last?.input !== input) {
      const description = await this.#primary.describe(declared);
      const inspection = inspect(declared, description, { log: this.#primary.log, settings });
      this.#last = { input, inspection, relations: description.relations.map(({ name }) => name) };
    }
    return this.#last.inspection;
  }

  snapshot(): Promise<Snapshot> {
    return this.#primary.snapshot();
  }

  async count(view: string): Promise<number> {
    return Number((await this.#read(this.#paces.count, `select count(id) from ${relation(view)}`))[0]?.[0]);
  }

  async ids(view: string, after: string | undefined, limit: number): Promise<readonly string[]> {
    const [condition, ...values] = after === undefined ? ["is not null"] : ["> $1", after];
    const page = `select d.id::text from ${relation(view)} d where d.id ${condition} order by d.id limit ${limit}`;
    return [
      ...new Set((await this.#read<[string[]]>(this.#paces.ids, `select to_json(array(${page}))`, values)).flat(2)),
    ];
  }

  async rows(view: string, wanted: readonly string[]): Promise<Page> {
    const found = new Map<string, Document | Refused>();
    // A statement that fails or is cut off is repeated for fewer ids, down to single ones.
    const open = [wanted];
    let done = 0;
    for (let bytes = 0, ids; bytes < maxBytes / 2 && (ids = open.shift());) {
      const { rows, failure } = await this.#documents(view, ids);
      const size = rows.at(-1)?.[2] ?? 0;
      const isCut = rows.length > 1 && size > maxBytes;
      if (ids.length > 1 && (isCut || failure !== undefined)) {
        open.unshift(...split(ids, isCut ? rows.length - 1 : undefined));
        continue;
      }
      if (failure !== undefined) for (const id of ids) found.set(id, { id, reason: failure });
      for (const [id, json] of rows) {
        found.set(id, found.has(id) ? { id, reason: `${view} has several rows with this id` } : { id, json });
      }
      bytes += size;
      done += ids.length;
    }
    const all = [...found.values()];
    return {
      ids: wanted.slice(0, done),
      documents: all.filter((row) => "json" in row),
      refused: all.filter((row) => "reason" in row),
    };
  }

  async lookUp(questions: readonly Question[], limit: number): Promise<readonly (readonly string[])[]> {
    const values: unknown[] = [];
    const parameter = (value: unknown) => `$${values.push(value)}`;
    // Each question gets its own subquery, so that PostgreSQL plans a rare value and a frequent one differently.
    const queries = questions.map(({ table, column: key, value, yields, after }) => {
      const [given, found] = [isTuple(key) ? (JSON.parse(value) as unknown[]) : [value], expressionOf(yields)];
      const conditions = [
        ...columnsOf(key).map((name, n) => `${column(name)} = ${parameter(given[n])}`),
        `${found} ${after === undefined ? "is not null" : `> ${parameter(after)}`}`,
      ];
      const page = `select distinct ${found} as found from ${relation(table)} where ${conditions.join(" and ")} order by 1 limit ${limit}`;
      return `to_json(array(select page.found::text from (${page}) page order by page.found))`;
    });
    try {
      return (await this.#read<string[][]>(this.#paces.lookUp, `select ${queries.join(", ")}`, values)).flat();
    } catch (error) {
      if (!isOfValues(error)) throw error;
      // No row has a value that its column cannot have.
      if (questions.length <= 1) return [[]];
      const [first, second] = split(questions);
      return [...(await this.lookUp(first, limit)), ...(await this.lookUp(second, limit))];
    }
  }

  async #documents(view: string, ids: readonly string[]) {
    try {
      return {
        rows: await this.#read<[id: string, json: string, bytes: number]>(this.#paces.rows, documentsOf(view), [ids]),
      };
    } catch (error) {
      if (!isOfValues(error)) throw error;
      return { rows: [], failure: error.message };
    }
  }

  async #read<Row extends unknown[]>(pace: Pace, text: string, values: unknown[] = []): Promise<Row[]> {
    const statement = { text, values };
    try {
      for (let wait = 50; ; wait = Math.min(2 * wait, 1000)) {
        try {
          return await this.#primary.read(statement, pace);
        } catch (error) {
          if (!(error instanceof GaveWay)) throw error;
        }
        this.#waits.set(statement, await this.#primary.lockOn(this.#last?.relations ?? []));
        await pause(wait);
      }
    } catch (error) {
      if (!(error instanceof pg.DatabaseError && error.code === insufficientPrivilege)) throw error;
      const fix =
        "Functions and views with security_invoker have only the workers' rights: join tables in a plain view";
      throw new Error(`${error.message}. ${fix}`, { cause: error });
    } finally {
      this.#waits.delete(statement);
    }
  }
}
