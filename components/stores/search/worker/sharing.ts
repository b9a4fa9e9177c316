/** How collections share requests and connections. */
import { setImmediate as nextTurn } from "node:timers/promises";

/**
 * Answers concurrent calls with one request. The request starts after all of them, so no caller gets a stale answer.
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

/** Runs at most `places` tasks at a time, and queues the others. */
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

  /** Gives the holder a turn if one is free, and returns whether it has one. */
  take(holder: Holder): boolean {
    if ([...this].filter(({ waitsFor }) => waitsFor === undefined).length < this.#places) this.add(holder);
    return this.has(holder);
  }
}
