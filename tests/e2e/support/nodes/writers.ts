/** Clients that write to every store while nodes fail: see `writers.mjs`. They run on the control node. */
import { forWriters, setAll } from "../../../suites/settings.ts";
import { ApplicationPod } from "../application-pod.ts";
import { eventually } from "../../../support/eventually.ts";
import { sql } from "../production/cluster.ts";
import type { Running } from "../running.ts";
import { pulumi } from "../stack.ts";

export const stores = ["postgresql", "redis", "kafka", "typesense"] as const;
/** What follows PostgreSQL's rows. */
export const followers = ["events", "search"] as const;
export const streams = [...stores, ...followers] as const;
export type Stream = (typeof streams)[number];

/** Adds the writers' topic and search collection to the stack's configuration. */
export async function configureWriters(): Promise<void> {
  await pulumi(...setAll(forWriters));
}

/** When a write began, which is its id, and when it was acknowledged or arrived. Milliseconds since 1970. */
interface Arrival {
  readonly stream: Stream;
  readonly id: number;
  readonly at: number;
}

export class Writers {
  readonly #pod = new ApplicationPod("writers", "nodes/writers.mjs");
  readonly #arrivals: Arrival[] = [];
  readonly #lastErrors: Record<string, string> = {};
  readonly #sql: typeof sql;
  #writing: Running | undefined;

  /** @param onPrimary runs SQL as superuser. @default that of CloudNativePG */
  constructor(onPrimary = sql) {
    this.#sql = onPrimary;
  }

  /** Deploys what the writers need, and starts them. */
  async deploy(): Promise<void> {
    await configureWriters();
    await pulumi("up", "--yes", "--skip-preview");
    await this.start();
  }

  /** Needs a stack that was deployed after {@link configureWriters}. Resolves when every stream flows. */
  async start(variables: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.#sql(`set role nx_seller_operator;
      create table if not exists public.acknowledged (id bigint primary key);
      create or replace view public.acknowledged_documents as select id, id as number from public.acknowledged`);
    await this.#write(variables);
    await this.flow();
  }

  /** Like {@link restart}, but does not wait for the stores, which may be failing. */
  async reconnect(): Promise<void> {
    await this.remove();
    await this.#write({});
  }

  async #write(variables: Readonly<Record<string, string>>): Promise<void> {
    await this.#pod.start(variables);
    this.#writing = this.#pod.stream(["write"], {
      onLine: (line) => {
        const { stream, id, error } = JSON.parse(line) as { stream: Stream; id: number; error?: string };
        if (error === undefined) this.#arrivals.push({ stream, id, at: Date.now() });
        else this.#lastErrors[stream] = `${new Date().toISOString()} ${error}`;
      },
      onErrorLine: (line) => (this.#lastErrors["stderr"] = `${this.#lastErrors["stderr"] ?? ""}\n${line}`.slice(-1000)),
    });
  }

  /** As an application restarts, to read its variables again. What was acknowledged still counts. */
  async restart(variables: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.remove();
    await this.start(variables);
  }

  async remove(): Promise<void> {
    await this.#pod.remove();
    // The container outlives its deleted pod by a few seconds.
    await this.#writing?.ended;
  }

  /** Waits until several writes that begin from now on have got through in each of these streams. */
  async flow(wanted: readonly Stream[] = streams): Promise<void> {
    const now = Date.now();
    await eventually(
      () => {
        const stalled = wanted.filter((stream) => this.#of(stream).filter(({ id }) => id > now).length < 6);
        const last = stalled.map((stream) => this.#of(stream).at(-1) ?? { stream });
        if (last.length > 0) throw new Error(`stalled at ${JSON.stringify(last)}; ${JSON.stringify(this.#lastErrors)}`);
      },
      { timeout: 240 },
    );
  }

  /**
   * Describes acknowledged writes that are missing in a store, in the events or in search, and events without a row.
   * @param failures when nodes failed. Redis replicates asynchronously, and may lose the writes of the second before
   */
  async losses(...failures: readonly number[]): Promise<string[]> {
    const now = Date.now();
    await this.flow();
    const events = this.#of("events").map(({ id }) => id);
    const stored = JSON.parse(await this.#pod.run(["read"], { timeout: 120 })) as Record<Stream, number[]>;
    const missing = (what: string, ids: readonly number[], found: readonly number[]) => {
      const known = new Set(found);
      return ids.filter((id) => !known.has(id)).map((id) => `${what}: ${new Date(id).toISOString()}`);
    };
    const mayBeLost = ({ stream, id }: Arrival) =>
      stream === "redis" && failures.some((time) => id <= time && id > time - 1000);
    const acknowledged = (store: Stream) =>
      this.#of(store).flatMap((write) => (write.at < now && !mayBeLost(write) ? write.id : []));
    return [
      ...stores.flatMap((store) => missing(`lost in ${store}`, acknowledged(store), stored[store])),
      ...missing("row without an event", acknowledged("postgresql"), events),
      ...missing("row that is not searchable", acknowledged("postgresql"), stored.search),
      ...missing("event without a row", events, stored.postgresql),
    ];
  }

  /** The number of acknowledged writes. */
  get acknowledged(): number {
    return stores.flatMap((store) => this.#of(store)).length;
  }

  /** Seconds since the last write got through. */
  silence(stream: Stream): number {
    return (Date.now() - (this.#of(stream).at(-1)?.at ?? 0)) / 1000;
  }

  /** The longest time without an acknowledged write since then, in seconds. */
  longestPause(store: (typeof stores)[number], since: number): number {
    const times = [...this.#of(store).flatMap(({ at }) => (at > since ? at : [])), Date.now()];
    return Math.max(...times.map((time, index) => time - (times[index - 1] ?? since))) / 1000;
  }

  /** The longest time from the acknowledgement of a row that was written since then until its arrival, in seconds. */
  longestDelay(follower: (typeof followers)[number], since: number): number {
    const arrivals = this.#of(follower);
    const rows = this.#of("postgresql").filter(({ id }) => id > since);
    return Math.max(...rows.map((row) => (arrivals.find(({ id }) => id >= row.id)?.at ?? Date.now()) - row.at)) / 1000;
  }

  #of(stream: Stream): Arrival[] {
    return this.#arrivals.filter((arrival) => arrival.stream === stream);
  }
}
