/** Coordinates workers and commands through the primary: an advisory lock elects the active worker, and a table holds reports and requests. */
import pg from "pg";
import type { Config, Login } from "./config.ts";
import type { Command, Posted, Report } from "./report.ts";
import { connection } from "./primary.ts";

export interface Request {
  readonly id: string;
  readonly command: Command;
}

/** Key of the advisory lock: "nxsearch" in ASCII. */
const lock = "7960239220641129320";

/** PostgreSQL takes the lock from a worker that hangs, or whose machine is lost. */
const session = { idle_session_timeout: "10s", statement_timeout: "5s" };

export class Coordinator {
  readonly #client: pg.Client;
  readonly #names: readonly string[];

  private constructor(client: pg.Client, names: readonly string[]) {
    this.#client = client;
    this.#names = names;
  }

  static async open(
    { postgresql, collections }: Pick<Config, "postgresql" | "collections">,
    login: Login,
  ): Promise<Coordinator> {
    const client = new pg.Client({
      ...connection(postgresql, login, session),
      connectionTimeoutMillis: 5000,
      query_timeout: 8000,
    });
    // The next statement reports a lost connection.
    client.on("error", () => undefined);
    await client.connect();
    return new Coordinator(
      client,
      collections.map(({ name }) => name),
    );
  }

  /** Frees the lock. */
  close(): Promise<void> {
    return this.#client.end();
  }

  /** Whether this session has got the lock. A replica would grant it too. */
  async tryLock(): Promise<boolean> {
    const text = `select not pg_is_in_recovery() and pg_try_advisory_lock(${lock}) as locked`;
    return (await this.#client.query<{ locked: boolean }>(text)).rows[0]?.locked === true;
  }

  /** Cancels the workers' reads for which another session waits: the application's queries would queue behind that one. */
  async giveWay(): Promise<void> {
    await this.#client.query(
      `select pg_cancel_backend(pid) from pg_stat_activity
        where usename = current_user and state = 'active' and pid <> pg_backend_pid()
          and pid = any (array(select unnest(pg_blocking_pids(pid)) from pg_locks where locktype = 'relation' and not granted))`,
    );
  }

  /** The reports of all declared collections. */
  async read(): Promise<Posted[]> {
    const { rows } = await this.#client.query<Posted>(
      `select collection, report, (extract(epoch from reported) * 1000)::float8 as "reportedAt", failure,
              (select extract(epoch from debezium.captured_until()) * 1000)::float8 as "capturedUntil",
              (extract(epoch from now()) * 1000 - $2)::float8 as "clockSkew"
         from unnest($1::text[]) collection left join debezium.search_report using (collection) order by collection`,
      [this.#names, Date.now()],
    );
    return rows;
  }

  async post(reports: ReadonlyMap<string, Report>): Promise<void> {
    await this.#client.query(
      `insert into debezium.search_report (collection, report, reported)
       select *, now() from unnest($1::text[], $2::json[])
       on conflict (collection) do update set (report, reported, failure) = (excluded.report, excluded.reported, null)`,
      [[...reports.keys()], [...reports.values()].map((report) => JSON.stringify(report))],
    );
  }

  async postFailure(failure: string): Promise<void> {
    await this.#client.query(
      `insert into debezium.search_report (collection, failure) select unnest($1::text[]), $2
       on conflict (collection) do update set failure = excluded.failure`,
      [this.#names, failure],
    );
  }

  /** Leaves a request for the active worker, or withdraws it with null. */
  async request(collection: string, request: Request | null): Promise<void> {
    await this.#client.query(
      `insert into debezium.search_report (collection, request) values ($1, $2)
       on conflict (collection) do update set request = excluded.request`,
      [collection, request],
    );
  }

  /**
   * Removes the open requests from the table, and returns them.
   * @param waiting collections that cannot answer now: their requests stay, and can be withdrawn
   */
  async takeRequests(waiting: readonly string[] = []): Promise<{ collection: string; request: Request }[]> {
    const { rows } = await this.#client.query<{ collection: string; request: Request }>(
      `update debezium.search_report taken set request = null
         from (select collection, request from debezium.search_report where request is not null and collection <> all ($1) for update) asked
        where taken.collection = asked.collection returning asked.*`,
      [waiting],
    );
    return rows;
  }
}
