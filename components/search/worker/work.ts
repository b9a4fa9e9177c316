/** A worker: waits for the lock, runs all collections while it has it, and begins again after any failure of its own. */
import { setTimeout as pause } from "node:timers/promises";
import { KafkaBrokers } from "./brokers.ts";
import type { Config, Login } from "./config.ts";
import { Desk } from "./desk.ts";
import { explain, tellTrace } from "./errors.ts";
import { Topics } from "./kafka.ts";
import { newKey } from "./keys.ts";
import { Primary } from "./primary.ts";
import type { Posted } from "./report.ts";
import { Runner } from "./runner.ts";
import { Turns } from "./sharing.ts";
import { ViewSource } from "./source.ts";
import { TypesenseIndex } from "./typesense.ts";

export interface WorkerArgs {
  readonly config: Config;
  readonly postgresql: Login;
  readonly kafka: Login;
  /** Socket of the sidecar. */
  readonly keys: string;
  readonly tell: (line: string) => void;
}

/** Milliseconds between two visits to the desk. */
const visitEvery = 1000;
/** A read that lasts so many milliseconds is checked as often for being in the way. */
const checkEvery = 100;

export class Worker {
  /** What the desk has last had. */
  posted: readonly Posted[];
  readonly #args: WorkerArgs;
  #lastFailure = "";

  constructor(args: WorkerArgs) {
    this.#args = args;
    this.posted = args.config.collections.map(({ name }) => ({
      collection: name,
      report: null,
      reportedAt: null,
      failure: null,
      capturedUntil: null,
      clockSkew: 0,
    }));
  }

  async run(): Promise<never> {
    for (;;) {
      await this.#term().catch((error: unknown) => {
        if (explain(error) !== this.#lastFailure) {
          this.#args.tell(`stopped: ${explain(error)}`);
          tellTrace(error, this.#args.tell);
        }
        this.#lastFailure = explain(error);
      });
      // Longer than a visit: the other worker has its turn first.
      await pause(2 * visitEvery);
    }
  }

  async #term(): Promise<void> {
    const desk = await Desk.open(this.#args.config, this.#args.postgresql);
    try {
      do this.posted = await desk.read();
      while (!(await desk.tryLock()) && (await pause(visitEvery, true)));
      await this.#lead(desk).catch(async (error: unknown) => {
        // It may be the desk that has failed.
        await desk.postFailure(explain(error)).catch(() => undefined);
        throw error;
      });
    } finally {
      void desk.close();
    }
  }

  async #lead(desk: Desk): Promise<void> {
    const { config, postgresql, kafka, keys, tell } = this.#args;
    const index = new TypesenseIndex(config.typesense, await newKey(keys));
    await index.prepare();
    // Also shows that the lock has lasted until now.
    this.posted = await desk.read();
    tell("this worker is the active one");
    const shared = { comparisonHour: config.comparisonHour, loading: new Turns(1), comparing: new Turns(2) };
    const runners = new Map(
      config.collections.map((declared) => {
        const last = this.posted.find(({ collection }) => collection === declared.name)?.report ?? null;
        return [declared.name, new Runner({ declared, ...shared }, last)];
      }),
    );
    const primary = new Primary(config, postgresql);
    const stop = new AbortController();
    const topics = new Topics(new KafkaBrokers(config.kafka, kafka), config.kafka.topicPrefix, tell);
    const running = [...runners.values()].map((runner) =>
      runner.run({ source: new ViewSource(primary), index, log: topics.logFor(runner.wake), tell }, stop.signal),
    );
    try {
      await Promise.race([...running, this.#visit(desk, primary, topics, runners, stop.signal)]);
    } finally {
      // Nobody waits for what is on its way: the next key makes it harmless.
      stop.abort();
      index.close();
      void primary.close();
      void topics.close();
    }
  }

  async #visit(
    desk: Desk,
    primary: Primary,
    topics: Topics,
    runners: ReadonlyMap<string, Runner>,
    stopped: AbortSignal,
  ): Promise<void> {
    for (;;) {
      topics.capturedUntil = this.posted[0]?.capturedUntil ?? 0;
      for (const until = Date.now() + visitEvery; Date.now() < until;) {
        await pause(checkEvery, undefined, { signal: stopped });
        if (primary.longest >= checkEvery) await desk.giveWay();
      }
      await desk.post(new Map([...runners].map(([name, runner]) => [name, runner.report()])));
      const waiting = [...runners].flatMap(([name, { isWaiting }]) => (isWaiting ? name : []));
      for (const { collection, request } of await desk.takeRequests(waiting)) runners.get(collection)?.ask(request);
      this.posted = await desk.read();
      this.#lastFailure = "";
    }
  }
}
