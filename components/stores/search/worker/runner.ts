/** Runs one collection while this worker has the lock. What fails in it holds up no other. */
import { setTimeout as pause } from "node:timers/promises";
import { Collection, type CollectionArgs } from "./collection.ts";
import type { Request } from "./coordinator.ts";
import { explain, logTrace, Uncertain } from "./errors.ts";
import type { Parts } from "./parts.ts";
import type { Report } from "./report.ts";

/** These pauses are in milliseconds. Without `least`, every event would get a statement and an import of its own. */
const pauses = { waiting: 20, queued: 100, idle: 1000, least: 20, failed: 2000 };

export class Runner {
  readonly #args: CollectionArgs;
  #collection: Collection | undefined;
  #parts: Parts | undefined;
  #last: Report;
  #failure: string | undefined;
  #request: Request | undefined;
  #answer: Report["answer"];
  #hasNews = false;
  #endPause: (() => void) | undefined;

  /** @param last the report of the former worker, which holds until there is a better one */
  constructor(args: CollectionArgs, last: Report | null) {
    this.#args = args;
    this.#last = { ...last, problems: [] };
  }

  report(): Report {
    this.#last = this.#collection?.report() ?? this.#last;
    const problems = [...(this.#failure === undefined ? [] : [this.#failure]), ...this.#last.problems];
    return { ...this.#last, problems, isFailing: this.#failure !== undefined, answer: this.#answer };
  }

  /** Whether the collection is waiting for a lock in the database. */
  get isWaiting(): boolean {
    return this.#parts?.source.waitsFor !== undefined;
  }

  ask(request: Request): void {
    this.#request = request;
    this.wake();
  }

  readonly wake = (): void => {
    this.#hasNews = true;
    this.#endPause?.();
  };

  /** @throws Uncertain if the worker must stop */
  async run(parts: Parts, stopped: AbortSignal): Promise<void> {
    this.#parts = parts;
    while (!stopped.aborted) {
      try {
        const collection = (this.#collection = await Collection.open(parts, this.#args));
        const opened = Date.now();
        while (!stopped.aborted) {
          await this.#step(collection);
          // The first steps only ask Kafka: the events that led to a failure come later.
          if (Date.now() - opened > pauses.failed) this.#failure = undefined;
        }
      } catch (error) {
        if (error instanceof Uncertain || stopped.aborted) throw error;
        if (explain(error) !== this.#failure) {
          parts.logLine(`${this.#args.declared.name}: ${explain(error)}`);
          logTrace(error, parts.logLine);
        }
        this.#failure = explain(error);
      } finally {
        this.#collection?.close();
        this.#collection = undefined;
      }
      await pause(pauses.failed);
    }
  }

  async #step(collection: Collection): Promise<void> {
    const [request, started] = [this.#request, Date.now()];
    [this.#request, this.#hasNews] = [undefined, false];
    if (request) this.#answer = { id: request.id, refusal: await collection.begin(request.command) };
    const progress = await collection.step();
    if (progress === "busy") return;
    await pause(Math.max(0, started + pauses.least - Date.now()));
    if (this.#hasNews) return;
    await new Promise<void>((resolve) => {
      // Idle collections wake just after the same tick of the clock, so that they share requests.
      const timer = setTimeout(resolve, pauses[progress] - (Date.now() % pauses[progress]) + 2);
      this.#endPause = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
