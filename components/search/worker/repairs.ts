/** Tells a comparison's repairs that no event would have made from those whose events were still on their way. */
import type { Copy } from "./state.ts";

/** The first ids stand for all others. */
const maxIds = 10_000;
/** PostgreSQL's clock may be ahead of the worker's by so many milliseconds. */
const clockSkew = 5000;

export class Repairs {
  count = 0;
  readonly #unexplained = new Set<string>();
  #lastAt = 0;

  add(ids: readonly string[]): void {
    for (const id of ids) if (this.count++ < maxIds) this.#unexplained.add(id);
    if (ids.length > 0) this.#lastAt = Date.now();
  }

  /** Events have led to these ids. */
  explain(ids: readonly string[]): void {
    for (const id of ids) this.#unexplained.delete(id);
  }

  /** Whether the events of all changes before the last repair have been followed. */
  areSettled({ heartbeatAt = 0 }: Copy): boolean {
    return this.#unexplained.size === 0 || heartbeatAt > this.#lastAt + clockSkew;
  }

  get missed(): Copy["missed"] {
    const [id] = this.#unexplained;
    const count = Math.round(this.#unexplained.size * Math.max(1, this.count / maxIds));
    return id === undefined ? undefined : { count, example: id.slice(0, 100) };
  }
}
