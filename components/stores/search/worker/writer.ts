/** Writes the view's current rows to a generation's documents. */
import { withoutNulls } from "./documents.ts";
import type { Document, Page, Parts, Refused } from "./parts.ts";
import type { Plan } from "./catalog/plan.ts";
import type { Generation } from "./state.ts";

/** A page is one statement and one import. The first is small, because the documents' size is still unknown. */
const page = { first: 50, rows: 2000, bytes: 1_000_000 };
/** The state is written every few seconds: only the pod's log has all keys. */
const keptRefusals = 100;

export class Writer {
  readonly #parts: Parts;
  readonly #plan: Plan;
  readonly #generation: Generation;
  #size = page.first;

  constructor(parts: Parts, plan: Plan, generation: Generation) {
    this.#parts = parts;
    this.#plan = plan;
    this.#generation = generation;
  }

  /** The next rows in the order of their ids; undefined after the last. */
  async pageAfter(id: string | undefined): Promise<Page | undefined> {
    const ids = await this.#parts.source.ids(this.#plan.documents, id, this.#size);
    return ids.length === 0 ? undefined : this.#read(ids);
  }

  /** Yields the view's rows for these ids, in pages. */
  async *pagesOf(ids: readonly string[]): AsyncGenerator<Page> {
    for (let start = 0; start < ids.length;) {
      const read = await this.#read(ids.slice(start, start + this.#size));
      start += read.ids.length;
      yield read;
    }
  }

  /** Writes the rows, and deletes the documents of ids that have none. Resolves with the refused rows. */
  async write({ ids, documents, refused: unreadable }: Page): Promise<readonly Refused[]> {
    const { index } = this.#parts;
    const { name, shape, load } = this.#generation;
    const misfits = await this.#import(documents);
    const refused = [...unreadable, ...misfits];
    // One bad row can make a view fail for every id, and a generation of another shape can refuse every row: neither must empty it.
    const remaining = new Set([...documents, ...unreadable].map(({ id }) => id));
    if (shape === this.#plan.shape) for (const { id } of misfits) remaining.delete(id);
    const gone = ids.filter((id) => !remaining.has(id));
    if (!load) await index.remove(name, gone);
    this.#report(new Set(ids), refused);
    return refused;
  }

  /** Which arrays may have nulls depends on the field and on Typesense's version: only a document that it refuses loses them. */
  async #import(documents: readonly Document[]): Promise<readonly Refused[]> {
    const write = (some: readonly Document[]) => this.#parts.index.write(this.#generation.name, some);
    const refused = new Map((await write(documents)).map((each) => [each.id, each]));
    const stripped = documents.flatMap(({ id, json: given }) => {
      const json = refused.has(id) ? withoutNulls(given, this.#plan.fields) : undefined;
      return json === undefined ? [] : [{ id, json }];
    });
    for (const { id } of stripped) refused.delete(id);
    return [...refused.values(), ...(stripped.length > 0 ? await write(stripped) : [])];
  }

  async #read(ids: readonly string[]): Promise<Page> {
    const rows = await this.#parts.source.rows(this.#plan.documents, ids);
    const bytes = rows.documents.reduce((sum, { json }) => sum + json.length, 0);
    if (bytes > 0) {
      const fitting = Math.ceil((page.bytes * rows.documents.length) / bytes);
      this.#size = Math.min(fitting, page.rows, 2 * this.#size);
    }
    return rows;
  }

  #report(read: ReadonlySet<string>, refused: readonly Refused[]): void {
    const generation = this.#generation;
    for (const { id, reason } of refused)
      this.#parts.logLine(`${generation.name} refuses ${JSON.stringify(id)}: ${reason}`);
    const short = refused.map(({ id, reason }) => ({ id: id.slice(0, 1000), reason: reason.slice(0, 200) }));
    const all = [...generation.refused.filter(({ id }) => !read.has(id)), ...short];
    generation.refused = all.slice(0, keptRefusals);
    if (all.length > keptRefusals) generation.hasMoreRefused = true;
  }
}
