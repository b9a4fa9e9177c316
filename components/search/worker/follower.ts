/** Keeps one copy equal to the view, in short steps: events only say which ids to read again. */
import { compare } from "./comparison.ts";
import { Lookups } from "./lookups.ts";
import type { Batch, Change, Page, Parts, Reader } from "./parts.ts";
import type { Plan } from "./catalog/plan.ts";
import { Repairs } from "./repairs.ts";
import { isPending, isVisible } from "./snapshot.ts";
import type { Copy } from "./state.ts";
import { Writer } from "./writer.ts";

/** With more, events wait in Kafka: lookups are part of the stored state. */
const maxLookups = 2000;
/** How long the delay of the last change counts as the present one. */
const lagLasts = 10_000;

/** `waiting`: for a transaction to become visible, which nobody announces. `queued`: for its turn to be built or compared. */
export type Progress = "busy" | "waiting" | "queued" | "idle";

/** Where a copy starts to follow. Whatever is read after this has the changes before the positions. */
export async function startingPoint({ log, source }: Parts, { ways }: Plan) {
  const positions = await log.recent(ways);
  return { positions, covered: await source.snapshot(), lookups: [], followedAt: Date.now(), lag: 0 };
}

const oldest = (items: readonly { readonly at: number }[]) =>
  items.reduce((min, { at }) => Math.min(min, at), Infinity);

export class Follower {
  readonly copy: Copy;
  readonly #parts: Parts;
  readonly #plan: Plan;
  readonly #writer: Writer;
  readonly #lookups: Lookups;
  #reader: Reader | undefined;
  /** Events whose transactions are not all visible yet. */
  #held: Batch | undefined;
  #nextPage: Promise<Page | undefined> | undefined;
  #comparison: { readonly pages: ReturnType<typeof compare>; readonly repairs: Repairs } | undefined;
  /** Of a comparison that should have found nothing, until their events have had time to arrive. */
  #unexpected: Repairs | undefined;
  #changedAt = 0;

  constructor(parts: Parts, plan: Plan, copy: Copy) {
    this.copy = copy;
    this.#parts = parts;
    this.#plan = plan;
    this.#writer = new Writer(parts, plan, copy);
    this.#lookups = new Lookups(plan.ways, copy.lookups);
  }

  /** Loads a page, or follows the events that have arrived. After an error, the copy must be read from the stored state again. */
  async step(): Promise<Progress> {
    if (!this.copy.load) return this.#follow();
    await this.#load(this.copy.load);
    return "busy";
  }

  /** Compares a page with the view. */
  async compare(): Promise<void> {
    const { copy } = this;
    if (copy.outdated !== undefined) this.distrust();
    if (!this.#comparison) {
      const pages = compare({
        collection: copy.name,
        fields: this.#plan.fields,
        index: this.#parts.index,
        writer: this.#writer,
      });
      this.#comparison = { pages, repairs: new Repairs() };
      this.#unexpected = copy.storage === this.#plan.storage ? this.#comparison.repairs : undefined;
      // It makes up for lost events, and tries each refused row again.
      Object.assign(copy, { outdated: undefined, refused: [], hasMoreRefused: false, storage: undefined });
    }
    const { pages, repairs } = this.#comparison;
    const { done, value } = await pages.next();
    if (!done) return repairs.add(value);
    this.#comparison = undefined;
    Object.assign(copy, { storage: this.#plan.storage, comparedAt: Date.now() });
    this.#parts.tell(
      `${copy.name} was compared with ${this.#plan.documents}: ${repairs.count} documents were repaired`,
    );
  }

  /** Makes a comparison due that may well find differences. */
  distrust(): void {
    this.copy.storage = undefined;
    this.#endComparison();
  }

  /** Makes a comparison due like the nightly one. */
  verify(): void {
    this.copy.comparedAt = 0;
    this.#endComparison();
  }

  close(): void {
    this.#reader?.close();
    this.#endComparison();
  }

  /** One that runs may have passed the rows in question. */
  #endComparison(): void {
    this.#comparison?.pages.return().catch(() => undefined);
    this.#comparison = this.#unexpected = undefined;
  }

  async #load(load: NonNullable<Copy["load"]>): Promise<void> {
    const page = await (this.#nextPage ?? this.#writer.pageAfter(load.after));
    if (!page) {
      this.copy.load = undefined;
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
    const { copy } = this;
    const batch = copy.lookups.length < maxLookups ? await this.#visibleBatch() : undefined;
    const changes = batch?.changes.filter((change) => !this.#isCovered(change)) ?? [];
    const truncated = changes.find(({ isTruncate }) => isTruncate);
    if (truncated) copy.outdated ??= `${truncated.table} was truncated`;
    const ids = changes.flatMap((change) => this.#lookups.follow(change));
    const since = oldest([...changes, ...this.#lookups.open, ...(this.#held?.changes ?? [])]);
    const found = await this.#lookups.advance(this.#parts.source);
    for await (const page of this.#writer.pagesOf([...new Set([...ids, ...found])])) await this.#writer.write(page);

    copy.lookups = this.#lookups.open;
    this.#noteLag(since, batch);
    if (batch) {
      copy.positions = batch.positions;
      if (batch.isAtEnd) copy.covered = undefined;
      if (batch.isLost) await this.#skipLostEvents();
    }
    this.#noteMissed([...ids, ...found], batch);
    if (copy.lookups.length > 0) return "busy";
    return this.#held ? "waiting" : "idle";
  }

  /** The next events, once a reader of the primary sees what they tell. */
  async #visibleBatch(): Promise<Batch | undefined> {
    this.#reader ??= this.#parts.log.read(this.#plan.ways, this.copy.positions);
    const batch = this.#held ?? this.#reader.take();
    const transactions = batch.changes.flatMap(({ transaction }) => transaction ?? []);
    const snapshot = transactions.length > 0 && (await this.#parts.source.snapshot());
    this.#held = snapshot && transactions.some((each) => isPending(snapshot, each)) ? batch : undefined;
    return this.#held ? undefined : batch;
  }

  #isCovered({ transaction }: Change): boolean {
    const { covered } = this.copy;
    return covered !== undefined && transaction !== undefined && isVisible(covered, transaction);
  }

  async #skipLostEvents(): Promise<void> {
    this.#reader?.close();
    this.#reader = undefined;
    this.copy.outdated ??= "Kafka no longer has events that it needs";
    this.copy.positions = await this.#parts.log.recent(this.#plan.ways);
  }

  /** @param followed the ids that this step's events have led to */
  #noteMissed(followed: readonly string[], batch: Batch | undefined): void {
    const { copy } = this;
    if (copy.outdated !== undefined) this.#unexpected = undefined;
    this.#unexpected?.explain(followed);
    if (this.#comparison || !batch?.isAtEnd || !this.#unexpected?.areSettled(copy)) return;
    copy.missed = this.#unexpected.missed;
    this.#unexpected = undefined;
  }

  /** @param since time of the oldest change that this step has worked on */
  #noteLag(since: number, batch: Batch | undefined): void {
    const { copy } = this;
    const now = Date.now();
    if (since < Infinity) [copy.lag, this.#changedAt] = [Math.max(0, now - since), now];
    else if (now - this.#changedAt > lagLasts) copy.lag = 0;
    copy.followedAt = Math.max(copy.followedAt, batch?.heardAt ?? now);
    if (batch?.heartbeatAt === undefined) return;
    // A change has not arrived while documents are still looked up for it, unless Debezium has only repeated its event.
    copy.heartbeatAt = Math.max(copy.heartbeatAt ?? 0, Math.min(batch.heartbeatAt, oldest(copy.lookups)));
  }
}
