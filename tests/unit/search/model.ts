/** A collection between the stores in memory, with a clock of its own. */
import { Collection } from "../../../components/stores/search/worker/collection.ts";
import { Uncertain } from "../../../components/stores/search/worker/errors.ts";
import type { Change, Parts } from "../../../components/stores/search/worker/parts.ts";
import { Turns } from "../../../components/stores/search/worker/sharing.ts";
import { declared, ModelDatabase, type Write } from "../../support/search/model-database.ts";
import { Failure, Missing, ModelIndex, ModelLog } from "./model-stores.ts";

export class Model {
  readonly database = new ModelDatabase();
  readonly log = new ModelLog();
  readonly index = new ModelIndex();
  /** Events that Debezium has not sent yet. */
  readonly unsent: Change[] = [];
  readonly told: string[] = [];
  /** Runs before and after each request of the worker. */
  meanwhile: () => void = () => undefined;
  #collection: Collection | undefined;
  readonly #parts: Parts;

  /** Needs jest's fake `Date`. */
  constructor() {
    // An hour after the nightly comparison.
    jest.setSystemTime(Date.UTC(2026, 0, 1, 3));
    const { database, log, index, told } = this;
    this.#parts = {
      source: this.#slow(database),
      index: this.#slow(index),
      log,
      logLine: (line) => void told.push(line),
    };
  }

  #slow<Store extends object>(store: Store): Store {
    const get = (_: Store, name: string | symbol) => {
      const method = store[name as keyof Store] as (...args: unknown[]) => unknown;
      if (name === "waitsFor" || name === "stored" || (store === this.index && name === "ids")) return method;
      return async (...args: unknown[]) => {
        this.pass(1);
        try {
          this.meanwhile();
          const result = await method(...args);
          this.meanwhile();
          return result;
        } catch (error) {
          throw error instanceof Failure && store === this.index ? new Uncertain(error.message) : error;
        }
      };
    };
    return new Proxy(store, { get });
  }

  pass(milliseconds: number): void {
    jest.setSystemTime(Date.now() + milliseconds);
  }

  /** Commits, and sends the events. */
  change(...writes: readonly Write[]): void {
    this.unsent.push(...this.database.commit(writes));
    this.database.show();
    this.send();
  }

  send(count = Infinity): void {
    for (const change of this.unsent.splice(0, count)) this.log.append(change);
  }

  /** The worker ends without a word. */
  kill(): void {
    this.#collection = undefined;
  }

  async collection(): Promise<Collection> {
    return (this.#collection ??= await Collection.open(this.#parts, {
      declared,
      comparisonHour: 2,
      loading: new Turns(1),
      comparing: new Turns(1),
    }));
  }

  /** Lets the worker do something, which a store may make fail. Resolves with undefined then. */
  async attempt<Result>(work: (collection: Collection) => Promise<Result>): Promise<Result | undefined> {
    try {
      return await work(await this.collection());
    } catch (error) {
      if (![Failure, Missing, Uncertain].some((kind) => error instanceof kind)) throw error;
      this.kill();
      return undefined;
    }
  }

  step() {
    return this.attempt((collection) => collection.step());
  }

  /** Leaves the worker alone until it has had nothing to do for a while. */
  async settle(): Promise<void> {
    this.meanwhile = () => undefined;
    this.database.show();
    this.send();
    // What has failed is tried again by then.
    this.pass(5 * 60_000);
    for (let [steps, quiet] = [0, 0]; quiet < 3; steps++) {
      if (steps > 2000) throw new Error(`the worker does not come to rest: ${this.told.slice(-5).join("; ")}`);
      const before = JSON.stringify(this.#positions());
      this.pass(quiet === 0 ? 5000 : 20_000);
      const isIdle = (await this.step()) === "idle" && (await this.collection()).report().activity === undefined;
      quiet = isIdle && before === JSON.stringify(this.#positions()) ? quiet + 1 : 0;
    }
  }

  /** The ids in which the view and a search for the alias differ. */
  differences(): string[] {
    const expected = new Map(this.database.documents().map(({ id, json }) => [id, json]));
    const { searched } = this.index;
    if (!searched) return ["the alias"];
    return [...new Set([...expected.keys(), ...searched.keys()])].filter((id) => expected.get(id) !== searched.get(id));
  }

  #positions(): unknown {
    return (JSON.parse(this.index.content.state ?? "{}") as { live?: { positions: unknown } }).live?.positions;
  }
}

/** Products, in the categories 1 and 2 by turns. */
export function fill({ database }: Model, count: number): void {
  const rows = (length: number, ref: (id: number) => number) =>
    new Map(Array.from({ length }, (_, index) => [index + 1, { id: index + 1, name: "first", ref: ref(index + 1) }]));
  database.tables = {
    ...database.tables,
    "s.products": rows(count, (id) => 1 + (id % 2)),
    "s.categories": rows(3, () => 3),
  };
}
