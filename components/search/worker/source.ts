/** The statements that read the primary. Each stands alone: no transaction stays open, and nothing holds up vacuum or migrations. */
import pg from "pg";
import type { Config, Declaration, Login } from "./config.ts";
import type { Description } from "./description.ts";
import type { Document, Question, Refused, Rows, Source } from "./parts.ts";
import { inspect, type Inspection } from "./plan.ts";
import type { Snapshot } from "./snapshot.ts";

const column = pg.escapeIdentifier;
const relation = (name: string) => name.split(".").map(pg.escapeIdentifier).join(".");

/** Whether some values are to blame for an error, not the statement: a subquery with two rows, a division by zero, a `raise`. */
const isOfValues = (error: unknown): error is pg.DatabaseError =>
  error instanceof pg.DatabaseError && /^(21|22|P0)/.test(error.code ?? "");

/** Runs a statement for all items, or else for their halves, down to the single ones that fail. */
async function sparingGoodOnes<Item, Result>(
  items: readonly Item[],
  run: (some: readonly Item[]) => Promise<readonly Result[]>,
  failed: (item: Item, reason: string) => Result,
): Promise<readonly Result[]> {
  try {
    return await run(items);
  } catch (error) {
    if (!isOfValues(error)) throw error;
    if (items.length <= 1) return items.map((item) => failed(item, error.message));
    const half = Math.ceil(items.length / 2);
    const first = await sparingGoodOnes(items.slice(0, half), run, failed);
    return [...first, ...(await sparingGoodOnes(items.slice(half), run, failed))];
  }
}

/** How to connect to the primary, with settings of the session. */
export function connection(
  { host, port, database }: Config["postgresql"],
  { username, password }: Login,
  settings: Readonly<Record<string, string>>,
): pg.ClientConfig {
  const options = Object.entries(settings).map(([name, value]) => `-c ${name}=${value}`);
  const session = { application_name: "nx-search-worker", options: options.join(" ") };
  return { host, port, database, user: username, password, keepAlive: true, ...session };
}

const reading = {
  default_transaction_read_only: "on",
  // An error instead of a collection that lacks the rows which a policy hides.
  row_security: "off",
  statement_timeout: "60s",
  // Connections of a lost worker count against the role's limit.
  idle_session_timeout: "15s",
  TimeZone: "UTC",
  jit: "off",
};

export class Primary implements Source {
  readonly #pool: pg.Pool;
  readonly #log: readonly string[];

  constructor({ postgresql, kafka }: Pick<Config, "postgresql" | "kafka">, login: Login) {
    const limits = { max: postgresql.connections, idleTimeoutMillis: 10_000, query_timeout: 70_000 };
    this.#pool = new pg.Pool({ ...connection(postgresql, login, reading), ...limits, connectionTimeoutMillis: 70_000 });
    // An idle connection has ended: the pool opens another.
    this.#pool.on("error", () => undefined);
    this.#log = [postgresql.logName, kafka.topicPrefix];
  }

  close(): Promise<void> {
    return this.#pool.end();
  }

  async inspect(declared: Declaration): Promise<Inspection> {
    const linked = declared.links.flatMap(({ table, via }) => [table, ...(via ? [via.table] : [])]);
    const description = await this.#value<Description>(
      "select debezium.search_describe($1, $2)",
      declared.documents,
      linked,
    );
    return inspect(declared, description, this.#log);
  }

  async snapshot(): Promise<Snapshot> {
    const [end, ahead, ...running] = await this.#value<[number, number, ...number[]]>(
      `select to_json(array[xid(pg_snapshot_xmax(s))::text::bigint, age(xid(pg_snapshot_xmax(s)))]
                      || array(select xid(pg_snapshot_xip(s))::text::bigint))
         from pg_current_snapshot() s`,
    );
    return { end, running, next: (end + ahead) >>> 0 };
  }

  async count(view: string): Promise<number> {
    return Number(await this.#value<string>(`select count(id) from ${relation(view)}`));
  }

  async ids(view: string, after: string | undefined, limit: number): Promise<readonly string[]> {
    const condition = after === undefined ? "is not null" : "> $1";
    const page = `select d.id::text from ${relation(view)} d where d.id ${condition} order by d.id limit ${limit}`;
    return [
      ...new Set(
        await this.#value<string[]>(`select to_json(array(${page}))`, ...(after === undefined ? [] : [after])),
      ),
    ];
  }

  async rows(view: string, ids: readonly string[]): Promise<Rows> {
    // The parameter gets the type of the column, and so its index is used. JSON stays text: JavaScript would round large numbers.
    const text = `select d.id::text, jsonb_strip_nulls(to_jsonb(d.*) || jsonb_build_object('id', d.id::text))::text as json
                    from ${relation(view)} d where d.id = any ($1)`;
    const read = async (some: readonly string[]) => (await this.#pool.query<Document>(text, [some])).rows;
    const found = new Map<string, Document | Refused>();
    for (const row of await sparingGoodOnes<string, Document | Refused>(ids, read, (id, reason) => ({ id, reason }))) {
      found.set(row.id, found.has(row.id) ? { id: row.id, reason: `${view} has several rows with this id` } : row);
    }
    const rows = [...found.values()];
    return { documents: rows.filter((row) => "json" in row), refused: rows.filter((row) => "reason" in row) };
  }

  lookUp(questions: readonly Question[], limit: number): Promise<readonly (readonly string[])[]> {
    const ask = (some: readonly Question[]) => {
      const values: string[] = [];
      const parameter = (value: string) => `$${values.push(value)}`;
      // A query for each, so that PostgreSQL plans a rare value and a frequent one differently.
      const queries = some.map(({ table, column: where, value, yields, after }) => {
        const condition = `${column(where)} = ${parameter(value)} and ${column(yields)} ${after === undefined ? "is not null" : `> ${parameter(after)}`}`;
        const page = `select distinct ${column(yields)} as found from ${relation(table)} where ${condition} order by 1 limit ${limit}`;
        return `to_json(array(select page.found::text from (${page}) page order by page.found))`;
      });
      return this.#value<string[][]>(`select to_json(array[${queries.join(", ")}])`, ...values);
    };
    // No row has a value that its column cannot have.
    return sparingGoodOnes(questions, ask, () => []);
  }

  async #value<Value>(text: string, ...values: unknown[]): Promise<Value> {
    const { rows } = await this.#pool.query<[Value]>({ text, values, rowMode: "array" });
    return rows[0]?.[0] as Value;
  }
}
