/** Separates a comparison's repairs into missed changes, and changes whose events were still on their way. */
import type { Generation } from "./state.ts";

/** Only this many ids are tracked, as a sample of all. */
const maxIds = 10_000;
/** PostgreSQL's clock may be this many milliseconds ahead of the worker's. */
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
  areSettled({ heartbeatAt = 0 }: Generation): boolean {
    return this.#unexplained.size === 0 || heartbeatAt > this.#lastAt + clockSkew;
  }

  get missed(): Generation["missed"] {
    const [id] = this.#unexplained;
    const count = Math.round(this.#unexplained.size * Math.max(1, this.count / maxIds));
    return id === undefined ? undefined : { count, example: id.slice(0, 100) };
  }
}
