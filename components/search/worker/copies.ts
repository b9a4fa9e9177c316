/** The stored state of an alias, and the collections and the alias in Typesense that it describes. */
import { copyPattern, copyPrefix } from "./config.ts";
import { Uncertain } from "./errors.ts";
import type { Parts } from "./parts.ts";
import type { State } from "./state.ts";

export class Copies {
  readonly state: State;
  /** Number of documents by collection, as of the last `reconcile`. */
  counts: ReadonlyMap<string, number> = new Map();
  readonly #parts: Parts;
  readonly #alias: string;
  #stored: string | undefined;

  private constructor(parts: Parts, alias: string, stored: string | undefined) {
    this.#parts = parts;
    this.#alias = alias;
    this.#stored = stored;
    this.state = JSON.parse(stored ?? "{}") as State;
  }

  static async open(parts: Parts, alias: string): Promise<Copies> {
    return new Copies(parts, alias, await parts.index.state(alias));
  }

  newName(): string {
    return `${copyPrefix(this.#alias)}${new Date().toISOString().replace(/\D/g, "")}`;
  }

  /** Stores the state, and then makes Typesense agree with it: whoever continues after a failure does the same. */
  async reconcile(): Promise<void> {
    const { index, tell } = this.#parts;
    const { state } = this;
    this.counts = await index.collections();
    if (state.live && !this.counts.has(state.live.name)) state.live = undefined;
    if (state.next && !this.counts.has(state.next.name)) state.next = undefined;
    if (state.former && (!this.counts.has(state.former.copy.name) || Date.now() > state.former.until)) {
      state.former = undefined;
    }
    await this.#save();

    const target = await index.target(this.#alias);
    if (state.live && state.live.name !== target) {
      await index.point(this.#alias, state.live.name);
      tell(`${this.#alias} is now ${state.live.name}`);
    }
    const used = [state.live?.name ?? target, state.next?.name, state.former?.copy.name];
    const ours = new RegExp(`^${copyPattern(this.#alias)}$`);
    for (const name of [...this.counts.keys()].filter((each) => ours.test(each) && !used.includes(each))) {
      await index.drop(name);
      tell(`${name} was deleted`);
    }
  }

  async #save(): Promise<void> {
    const { index } = this.#parts;
    // Later positions must not be written over the documents of a backup.
    if ((await index.state(this.#alias)) !== this.#stored) {
      throw new Uncertain("Typesense has another state than this worker has left: it continues from there");
    }
    const state = JSON.stringify(this.state);
    if (state !== this.#stored) await index.save(this.#alias, state);
    this.#stored = state;
  }
}
