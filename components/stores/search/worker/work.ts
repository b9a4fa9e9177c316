/** A worker: waits for the lock, runs all collections while it has it, and begins again after any failure of its own. */
import { setTimeout as pause } from "node:timers/promises";
import { KafkaBrokers } from "./brokers.ts";
import type { Config, CurrentLogin, Login } from "./config.ts";
import { Coordinator } from "./coordinator.ts";
import { explain, logTrace } from "./errors.ts";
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
  readonly kafka: CurrentLogin;
  /** Socket of the sidecar. */
  readonly keys: string;
  readonly logLine: (line: string) => void;
}

/** Workers exchange reports and requests with the coordinator at this interval, in milliseconds. */
const syncEvery = 1000;
/** A read that takes longer than this many milliseconds is checked at the same interval for blocking another session. */
const checkEvery = 100;

export class Worker {
  /** These reports were last read from the coordinator. */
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
          this.#args.logLine(`stopped: ${explain(error)}`);
          logTrace(error, this.#args.logLine);
        }
        this.#lastFailure = explain(error);
      });
      // The pause exceeds the other worker's interval, so that it gets the lock first.
      await pause(2 * syncEvery);
    }
  }

  async #term(): Promise<void> {
    const coordinator = await Coordinator.open(this.#args.config, this.#args.postgresql);
    try {
      do this.posted = await coordinator.read();
      while (!(await coordinator.tryLock()) && (await pause(syncEvery, true)));
      await this.#lead(coordinator).catch(async (error: unknown) => {
        // The coordinator's own connection may be what failed.
        await coordinator.postFailure(explain(error)).catch(() => undefined);
        throw error;
      });
    } finally {
      void coordinator.close();
    }
  }

  async #lead(coordinator: Coordinator): Promise<void> {
    const { config, postgresql, kafka, keys, logLine } = this.#args;
    const index = new TypesenseIndex(config.typesense, await newKey(keys));
    await index.prepare();
    // This read also proves that the session, and so the lock, is still alive.
    this.posted = await coordinator.read();
    logLine("this worker is the active one");
    const shared = { comparisonHour: config.comparisonHour, loading: new Turns(1), comparing: new Turns(2) };
    const runners = new Map(
      config.collections.map((declared) => {
        const last = this.posted.find(({ collection }) => collection === declared.name)?.report ?? null;
        return [declared.name, new Runner({ declared, ...shared }, last)];
      }),
    );
    const primary = new Primary(config, postgresql);
    const stop = new AbortController();
    const topics = new Topics(new KafkaBrokers(config.kafka, kafka), config.kafka.topicPrefix, logLine);
    const running = [...runners.values()].map((runner) =>
      runner.run({ source: new ViewSource(primary), index, log: topics.logFor(runner.wake), logLine }, stop.signal),
    );
    try {
      await Promise.race([...running, this.#sync(coordinator, primary, topics, runners, stop.signal)]);
    } finally {
      // Requests in flight are not awaited: the next worker's new key fences them off.
      stop.abort();
      index.close();
      void primary.close();
      void topics.close();
    }
  }

  async #sync(
    coordinator: Coordinator,
    primary: Primary,
    topics: Topics,
    runners: ReadonlyMap<string, Runner>,
    stopped: AbortSignal,
  ): Promise<void> {
    for (;;) {
      topics.capturedUntil = this.posted[0]?.capturedUntil ?? 0;
      for (const until = Date.now() + syncEvery; Date.now() < until;) {
        await pause(checkEvery, undefined, { signal: stopped });
        if (primary.longest >= checkEvery) await coordinator.giveWay();
      }
      await coordinator.post(new Map([...runners].map(([name, runner]) => [name, runner.report()])));
      const waiting = [...runners].flatMap(([name, { isWaiting }]) => (isWaiting ? name : []));
      for (const { collection, request } of await coordinator.takeRequests(waiting))
        runners.get(collection)?.ask(request);
      this.posted = await coordinator.read();
      this.#lastFailure = "";
    }
  }
}
