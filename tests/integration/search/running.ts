/** The workers' program as pods run it, between real PostgreSQL and Typesense. Triggers and a mock broker stand in for Debezium. */
import "../../support/search/kafka-library.ts";
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Server } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import type pg from "pg";
import { heartbeatTopic } from "../../../components/contract/topics.ts";
import { search } from "../../../components/settings/search.ts";
import { declarationsOf, nodeOptions } from "../../../components/stores/search/pods.ts";
import { programFile, workerProgram } from "../../../components/stores/search/program.ts";
import type { Config } from "../../../components/stores/search/worker/config.ts";
import { Coordinator } from "../../../components/stores/search/worker/coordinator.ts";
import { serveKeys } from "../../../components/stores/search/worker/keys.ts";
import { statusOf } from "../../../components/stores/search/worker/report.ts";
import { eventually } from "../../support/eventually.ts";
import { MockKafka } from "../../support/search/broker.ts";
import { TypesenseNodes } from "../scripts/typesense-nodes.ts";
import { login, SearchDatabase } from "./servers.ts";

/** Leaves out the column `body`: a notification holds 8 kB. */
const announce = `create function public.announce() returns trigger language plpgsql as $$ begin
  perform pg_notify('events', json_build_object('topic', 'shop.sale.' || tg_table_name, 'op', 'u', 'before', to_jsonb(old) - 'body', 'after', to_jsonb(new) - 'body',
    'source', json_build_object('ts_ms', floor(extract(epoch from now()) * 1000), 'txId', txid_current()))::text);
  return null;
end $$`;
const captureAll = `do $$ declare name text; begin
  for name in select tablename from pg_tables where schemaname = 'sale' loop
    execute format('create or replace trigger announce after insert or update or delete on sale.%I for each row execute function public.announce()', name);
  end loop;
end $$`;

export const soon = <Result>(condition: () => Promise<Result> | Result) =>
  eventually(condition, { interval: 0.2, timeout: 180 });

export class RunningSearch {
  readonly database: SearchDatabase;
  readonly kafka = new MockKafka();
  readonly url: string;
  log = "";
  /** Whether nothing comes through the slot, while Debezium goes on with its heartbeats. */
  isSlotHeld = false;
  /** A session of the application. */
  app!: pg.Client;
  readonly #number: number;
  readonly #nodes = new TypesenseNodes();
  readonly #options = {
    cwd: mkdtempSync(path.join(tmpdir(), "search-worker-")),
    env: { CONFIG: "config.json", CREDENTIALS: ".", KEYS: "keys", ...nodeOptions },
  };
  #config!: Config;
  #heartbeat: NodeJS.Timeout | undefined;
  #beat = Promise.resolve();
  #worker: ChildProcess | undefined;
  #keys: Server | undefined;

  /** @param number each test file has its own, and with it its ports */
  constructor(number: number) {
    this.#number = number;
    this.database = new SearchDatabase(25940 + 4 * number);
    this.url = `http://${this.#nodes.address(30 + number)}:8108`;
  }

  async start(): Promise<void> {
    await Promise.all([this.#nodes.start(30 + this.#number), this.database.start()]);
    this.app = await this.database.connect();
    const listener = await this.database.connect();
    listener.on("notification", ({ payload = "" }) =>
      this.kafka.append((JSON.parse(payload) as { topic: string }).topic, [payload]),
    );
    await listener.query(`${announce}; listen events`);
    const debezium = await this.database.connect("cdc_user");
    this.#heartbeat = setInterval(() => {
      this.kafka.append(heartbeatTopic("shop"), ["{}"]);
      this.#beat = this.#beat.then(() => this.#beatAs(debezium));
    }, 1000);
    this.#config = {
      collections: [],
      // Far from now: tests ask for their comparisons.
      comparisonHour: (new Date().getUTCHours() + 12) % 24,
      postgresql: this.database.config.postgresql,
      kafka: { brokers: [await this.kafka.addBroker()], mechanism: "PLAIN", topicPrefix: "shop" },
      typesense: { nodes: [this.url], memoryLimit: 2 ** 33 },
      metricsPort: 25942 + 4 * this.#number,
    };
    cpSync(path.resolve(import.meta.dirname, "../../../components/stores/search/start.mjs"), this.#file("start.mjs"));
    writeFileSync(this.#file(programFile), workerProgram().compressed);
    for (const store of ["postgresql", "kafka"]) {
      mkdirSync(this.#file(store));
      for (const [name, value] of Object.entries(login)) writeFileSync(this.#file(`${store}/${name}`), value);
    }
  }

  /** Runs a migration, and then a new worker with these settings. */
  async deploy(migration: string, collections: object): Promise<void> {
    await this.stop();
    await this.app.query(`${migration}; ${captureAll}`);
    this.#config = { ...this.#config, collections: declarationsOf(search.parse({ collections })) };
    this.database.prepare(...this.#config.collections);
    this.database.pair.primary.sql("delete from debezium.search_report");
    writeFileSync(this.#file("config.json"), JSON.stringify(this.#config));
    this.#keys = serveKeys(this.#file("keys"), this.#config, () => "secret");
    const worker = spawn(process.execPath, ["start.mjs", "work"], this.#options);
    [this.#worker, this.log] = [worker, ""];
    for (const stream of [worker.stdout, worker.stderr]) stream.on("data", (text) => (this.log += String(text)));
  }

  /** What `npm run search` prints. */
  command(...args: readonly string[]): Promise<string> {
    return new Promise((resolve) => {
      execFile(process.execPath, ["start.mjs", ...args], this.#options, (_, stdout, stderr) =>
        resolve(stdout + stderr),
      );
    });
  }

  /** Waits until these collections, or all, are ready and only follow. */
  async ready(...names: readonly string[]): Promise<void> {
    const coordinator = await Coordinator.open(this.#config, login);
    await soon(async () => {
      const posted = (await coordinator.read()).filter(
        ({ collection }) => names.length === 0 || names.includes(collection),
      );
      const other = posted.find((each) => each.report?.activity || !statusOf(each, Date.now()).isWell);
      if (other) throw new Error(`${JSON.stringify(other)}\n${this.log.slice(-2000)}`);
    }).finally(() => coordinator.close());
  }

  async typesense(route: string, init: RequestInit = {}): Promise<string> {
    return (await fetch(this.url + route, { ...init, headers: { "x-typesense-api-key": "secret" } })).text();
  }

  /** By their ids. */
  async documents(alias: string): Promise<Record<string, object>> {
    const lines = (await this.typesense(`/collections/${alias}/documents/export`)).split("\n").filter(Boolean);
    return Object.fromEntries(
      lines.map((line) => JSON.parse(line) as { id: string }).map(({ id, ...rest }) => [id, rest]),
    );
  }

  async metrics(): Promise<string> {
    return (await fetch(`http://127.0.0.1:${this.#config.metricsPort}`)).text();
  }

  /** The most that the worker has used, in MiB. */
  get memory(): number {
    return Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${this.#worker?.pid}/status`, "utf8"))?.[1]) / 1024;
  }

  async stop(): Promise<void> {
    this.#keys?.close();
    if (this.#worker?.kill()) await once(this.#worker, "exit");
  }

  async remove(): Promise<void> {
    await this.stop();
    clearInterval(this.#heartbeat);
    await this.#beat;
    this.kafka.close();
    await Promise.all([this.database.remove(), this.#nodes.remove()]);
    rmSync(this.#options.cwd, { recursive: true });
  }

  async #beatAs(debezium: pg.Client): Promise<void> {
    await debezium.query("select debezium.beat()");
    if (!this.isSlotHeld)
      await debezium.query("select pg_replication_slot_advance('nx_debezium', pg_current_wal_lsn())");
  }

  #file(name: string): string {
    return path.join(this.#options.cwd, name);
  }
}

/** Fields by their types; `?` after one makes it optional. */
export const fields = (types: Readonly<Record<string, string>>) =>
  Object.entries(types).map(([name, type]) => ({ name, type: type.replace("?", ""), optional: type.endsWith("?") }));
