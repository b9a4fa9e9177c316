/** Keeps one generation equal to the view, in short steps: events only say which ids to read again. */
import { compare } from "./comparison.ts";
import { Lookups } from "./lookups.ts";
import type { Batch, Change, Page, Parts, Reader } from "./parts.ts";
import type { Plan } from "./catalog/plan.ts";
import { Repairs } from "./repairs.ts";
import { isPending, isVisible } from "./snapshot.ts";
import type { Generation } from "./state.ts";
import { Writer } from "./writer.ts";

/** Beyond this many open lookups, events wait in Kafka: lookups are part of the stored state. */
const maxLookups = 2000;
/** The lag of the last change is reported for this many milliseconds. */
const lagLasts = 10_000;

/** A `waiting` step polls until a transaction is visible. A `queued` one waits for its turn to build or compare. */
export type Progress = "busy" | "waiting" | "queued" | "idle";

/** Returns where a generation starts to follow events. Any later read of the view includes all changes before these positions. */
export async function startingPoint({ log, source }: Parts, { keyPaths }: Plan) {
  const positions = await log.recent(keyPaths);
  return { positions, covered: await source.snapshot(), lookups: [], followedAt: Date.now(), lag: 0 };
}

const oldest = (items: readonly { readonly at: number }[]) =>
  items.reduce((min, { at }) => Math.min(min, at), Infinity);

export class Follower {
  readonly generation: Generation;
  readonly #parts: Parts;
  readonly #plan: Plan;
  readonly #writer: Writer;
  readonly #lookups: Lookups;
  #reader: Reader | undefined;
  /** These events are held back until all their transactions are visible. */
  #held: Batch | undefined;
  #nextPage: Promise<Page | undefined> | undefined;
  #comparison: { readonly pages: ReturnType<typeof compare>; readonly repairs: Repairs } | undefined;
  /** Repairs by a comparison that should have found none. They count as missed unless their events arrive soon. */
  #unexpected: Repairs | undefined;
  #changedAt = 0;

  constructor(parts: Parts, plan: Plan, generation: Generation) {
    this.generation = generation;
    this.#parts = parts;
    this.#plan = plan;
    this.#writer = new Writer(parts, plan, generation);
    this.#lookups = new Lookups(plan.keyPaths, generation.lookups);
  }

  /** Loads a page, or follows the events that have arrived. After an error, the generation must be read from the stored state again. */
  async step(): Promise<Progress> {
    if (!this.generation.load) return this.#follow();
    await this.#load(this.generation.load);
    return "busy";
  }

  /** Compares a page with the view. */
  async compare(): Promise<void> {
    const { generation } = this;
    if (generation.outdated !== undefined) this.scheduleRepair();
    if (!this.#comparison) {
      const pages = compare({
        collection: generation.name,
        fields: this.#plan.fields,
        index: this.#parts.index,
        writer: this.#writer,
      });
      this.#comparison = { pages, repairs: new Repairs() };
      this.#unexpected = generation.storage === this.#plan.storage ? this.#comparison.repairs : undefined;
      // A comparison replaces lost events, and retries each refused row.
      Object.assign(generation, { outdated: undefined, refused: [], hasMoreRefused: false, storage: undefined });
    }
    const { pages, repairs } = this.#comparison;
    const { done, value } = await pages.next();
    if (!done) return repairs.add(value);
    this.#comparison = undefined;
    Object.assign(generation, { storage: this.#plan.storage, comparedAt: Date.now() });
    this.#parts.logLine(
      `${generation.name} was compared with ${this.#plan.documents}: ${repairs.count} documents were repaired`,
    );
  }

  /** Schedules a comparison that is expected to find differences. */
  scheduleRepair(): void {
    this.generation.storage = undefined;
    this.#endComparison();
  }

  /** Schedules a comparison that, like the nightly one, reports differences as missed events. */
  scheduleComparison(): void {
    this.generation.comparedAt = 0;
    this.#endComparison();
  }

  close(): void {
    this.#reader?.close();
    this.#endComparison();
  }

  /** A running comparison may have passed the rows that differ, so it starts again. */
  #endComparison(): void {
    this.#comparison?.pages.return().catch(() => undefined);
    this.#comparison = this.#unexpected = undefined;
  }

  async #load(load: NonNullable<Generation["load"]>): Promise<void> {
    const page = await (this.#nextPage ?? this.#writer.pageAfter(load.after));
    if (!page) {
      this.generation.load = undefined;
      return;
    }
    // PostgreSQL reads while Typesense indexes. Rows that change meanwhile have events, which are followed after the load.
    this.#nextPage = this.#writer.pageAfter(page.ids.at(-1));
    // The next step throws its error.
    this.#nextPage.catch(() => undefined);
    load.refused += (await this.#writer.write(page)).length;
    load.read += page.ids.length;
    load.after = page.ids.at(-1);
  }

  async #follow(): Promise<Progress> {
    const { generation } = this;
    const batch = generation.lookups.length < maxLookups ? await this.#visibleBatch() : undefined;
    const changes = batch?.changes.filter((change) => !this.#isInLoad(change)) ?? [];
    const truncated = changes.find(({ isTruncate }) => isTruncate);
    if (truncated) generation.outdated ??= `${truncated.table} was truncated`;
    const ids = changes.flatMap((change) => this.#lookups.follow(change));
    const since = oldest([...changes, ...this.#lookups.open, ...(this.#held?.changes ?? [])]);
    const found = await this.#lookups.advance(this.#parts.source);
    for await (const page of this.#writer.pagesOf([...new Set([...ids, ...found])])) await this.#writer.write(page);

    generation.lookups = this.#lookups.open;
    this.#noteLag(since, batch);
    if (batch) {
      generation.positions = batch.positions;
      if (batch.isAtEnd) generation.covered = undefined;
      if (batch.isLost) await this.#skipLostEvents();
    }
    this.#noteMissed([...ids, ...found], batch);
    if (generation.lookups.length > 0) return "busy";
    return this.#held ? "waiting" : "idle";
  }

  /** Returns the next events, once their transactions are visible on the primary. */
  async #visibleBatch(): Promise<Batch | undefined> {
    this.#reader ??= this.#parts.log.read(this.#plan.keyPaths, this.generation.positions);
    const batch = this.#held ?? this.#reader.take();
    const transactions = batch.changes.flatMap(({ transaction }) => transaction ?? []);
    const snapshot = transactions.length > 0 && (await this.#parts.source.snapshot());
    this.#held = snapshot && transactions.some((each) => isPending(snapshot, each)) ? batch : undefined;
    return this.#held ? undefined : batch;
  }

  #isInLoad({ transaction }: Change): boolean {
    const { covered } = this.generation;
    return covered !== undefined && transaction !== undefined && isVisible(covered, transaction);
  }

  async #skipLostEvents(): Promise<void> {
    this.#reader?.close();
    this.#reader = undefined;
    this.generation.outdated ??= "Kafka no longer has events that it needs";
    this.generation.positions = await this.#parts.log.recent(this.#plan.keyPaths);
  }

  /** @param followed the ids that this step's events have led to */
  #noteMissed(followed: readonly string[], batch: Batch | undefined): void {
    const { generation } = this;
    if (generation.outdated !== undefined) this.#unexpected = undefined;
    this.#unexpected?.explain(followed);
    if (this.#comparison || !batch?.isAtEnd || !this.#unexpected?.areSettled(generation)) return;
    generation.missed = this.#unexpected.missed;
    this.#unexpected = undefined;
  }

  /** @param since time of the oldest change that this step has worked on */
  #noteLag(since: number, batch: Batch | undefined): void {
    const { generation } = this;
    const now = Date.now();
    if (since < Infinity) [generation.lag, this.#changedAt] = [Math.max(0, now - since), now];
    else if (now - this.#changedAt > lagLasts) generation.lag = 0;
    generation.followedAt = Math.max(generation.followedAt, batch?.heardAt ?? now);
    if (batch?.heartbeatAt === undefined) return;
    // The heartbeat cannot pass a change whose lookups are still open. It never goes back, although Debezium may repeat old events.
    generation.heartbeatAt = Math.max(
      generation.heartbeatAt ?? 0,
      Math.min(batch.heartbeatAt, oldest(generation.lookups)),
    );
  }
}
