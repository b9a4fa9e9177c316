/** How collections share requests and connections. */
import { setImmediate as nextTurn } from "node:timers/promises";

/**
 * Answers the calls of one moment with one request. It begins after each of them, and so no caller gets an old answer.
 * @param moment resolves when no further call is waited for
 */
export function batched<Item, Result>(
  request: (items: readonly Item[]) => Promise<Result>,
  moment: () => Promise<void> = nextTurn,
): (item: Item) => Promise<Result> {
  const items: Item[] = [];
  let result: Promise<Result>;
  return (item) => {
    if (items.push(item) === 1) result = moment().then(() => request(items.splice(0)));
    return result;
  };
}

/** Runs so many tasks at a time, and the others in their order. */
export function limited(places: number): <Result>(task: () => Promise<Result>) => Promise<Result> {
  const waiting: (() => void)[] = [];
  return async (task) => {
    if (places-- <= 0) await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await task();
    } finally {
      places++;
      waiting.shift()?.();
    }
  };
}

interface Holder {
  readonly waitsFor?: string | undefined;
}

/** Long work that only a few collections do at a time. One that waits for a lock does not count. */
export class Turns extends Set<Holder> {
  readonly #places: number;

  constructor(places: number) {
    super();
    this.#places = places;
  }

  /** Whether it has a turn now. */
  take(holder: Holder): boolean {
    if ([...this].filter(({ waitsFor }) => waitsFor === undefined).length < this.#places) this.add(holder);
    return this.has(holder);
  }
}
