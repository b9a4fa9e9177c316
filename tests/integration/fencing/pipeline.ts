/** PostgreSQL, three brokers that enforce Debezium's ACLs of Strimzi, two workers, and the consumer of docs/events.md. */
import { expect } from "@jest/globals";
import "../../support/search/kafka-library.ts";
import { Consumer, FetchIsolationLevels, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";
import type pg from "pg";
import { captureUser } from "../../../components/contract/names.ts";
import { offsetsTopic } from "../../../components/contract/topics.ts";
import { debezium as schema } from "../../../components/settings/debezium.ts";
import { debeziumVersion } from "../../../components/stores/debezium/capture/pods.ts";
import { connector, connectorConfig } from "../../../components/stores/debezium/pods.ts";
import { aclLines } from "../../../components/stores/kafka/statefulset/acls.ts";
import { captureAcls } from "../../../components/stores/kafka/strimzi/users.ts";
import type { Image } from "../../../tools/local/images/image.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { eventually } from "../../support/eventually.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Brokers } from "../scripts/brokers.ts";
import { Container } from "../scripts/container.ts";
import { SearchDatabase } from "../search/servers.ts";
import { Copy } from "../values/capture.ts";
import { Worker } from "./workers.ts";

export const patience = { timeout: 240, interval: 0.5 };
export const prefix = "shop";
export const topicOf = (table: string): string => `${prefix}.public.${table}`;
export const settingsOf = (given: object = {}) =>
  schema.parse({ capture: ["public"], topicPrefix: prefix, maxEventSize: "1Mi", ...given });

/** A consumer that follows one table's topic from its beginning. */
export interface Reader {
  /** The operations of the events so far. */
  readonly operations: readonly string[];
  /** The number of messages so far, including tombstones. */
  readonly messages: number;
  readonly copy: InstanceType<typeof Copy>;
}

export class Pipeline {
  readonly database: SearchDatabase;
  brokers!: Brokers;
  workers!: readonly [Worker, Worker];
  #superuser!: pg.Client;
  readonly #image: Image;
  readonly #port: number;
  readonly #consumers: Consumer<string, string, string, string>[] = [];

  /** @param port the first of twelve */
  constructor(image: Image, port: number) {
    [this.#image, this.#port] = [image, port];
    this.database = new SearchDatabase(port);
  }

  /** Starts everything but the workers. */
  async start(): Promise<void> {
    const worker = async (address: string) => new Worker(await Container.of(this.#image), address, this.#port + 2);
    this.workers = [await worker("127.0.0.1"), await worker("127.0.0.2")];
    this.brokers = new Brokers(await Container.of(kafka), this.#port + 3);
    const config = { "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1 };
    const settings = settingsWith({ kafka: { config, enforceClientRights: true } });
    await this.brokers.start(settings.kafka, [captureUser]);
    const acls = {
      "unrestricted-users": "other\n",
      "client-acls": aclLines(captureUser, captureAcls(prefix, connector)),
    };
    expect(await this.brokers.job("acls", acls)).toMatchObject({ code: 0 });
    await this.database.start();
    this.database.prepareCapture("public", undefined, `DEBEZIUM_VERSION=${debeziumVersion(this.#image.reference)}`);
    this.#superuser = await this.database.connect("postgres");
  }

  startWorker(worker: Worker, settings: object = {}, edit?: (properties: string) => string): Promise<void> {
    return worker.start(settingsOf(settings), this.brokers.addresses("CLIENT"), edit);
  }

  async register(worker: Worker, settings: object = {}, logName = "first", changes = {}): Promise<void> {
    const { postgresql } = this.database.config;
    const config = connectorConfig(settingsOf(settings), { ...postgresql, primary: postgresql, logName });
    // Sending a table takes several heartbeats.
    expect(await worker.register({ ...config, "heartbeat.interval.ms": "1000", ...changes })).toMatchObject({
      code: 0,
    });
  }

  /** The worker that runs the task, and the other one. */
  roles(): Promise<readonly [active: Worker, standby: Worker]> {
    const [first, second] = this.workers;
    return eventually(async () => {
      const task = await first.task();
      expect(task?.state).toBe("RUNNING");
      return task?.worker_id === first.id ? ([first, second] as const) : ([second, first] as const);
    }, patience);
  }

  /** The first column of the last statement. */
  async sql(text: string): Promise<unknown[]> {
    const results = [await this.#superuser.query<unknown[]>({ text, rowMode: "array" })].flat();
    return results.at(-1)?.rows.map(([value]) => value) ?? [];
  }

  /** Waits until Kafka has all changes so far, and all requested rows. */
  async settle(): Promise<void> {
    const [now] = await this.sql("select now()::text");
    const condition = `select debezium.captured_until() > '${String(now)}' and not exists (select from debezium.request)`;
    await eventually(async () => {
      const [holds] = await this.sql(condition);
      if (!holds) throw new Error(this.workers.map(({ log }) => log.slice(-5000)).join("\n\n"));
    }, patience);
  }

  /** Creates a table with the row 0, and follows it with a consumer of committed messages and with one of all messages. */
  async create(table: string): Promise<readonly [committed: Reader, uncommitted: Reader]> {
    await this.sql(`create table public.${table} (id int primary key, note text)`);
    await this.sql(`insert into public.${table} values (0)`);
    await this.settle();
    // Each broker learns of a new topic by itself, and a consumer fails if it asks one that is behind.
    for (const broker of this.brokers.addresses("INTERNAL")) {
      await eventually(() => this.#consumer([broker]).metadata({ topics: [topicOf(table)] }), patience);
    }
    const { READ_COMMITTED, READ_UNCOMMITTED } = FetchIsolationLevels;
    return [await this.#follow(table, READ_COMMITTED), await this.#follow(table, READ_UNCOMMITTED)];
  }

  async expectCopies(table: string, readers: readonly Reader[]): Promise<void> {
    const ids = await this.sql(`select id from public.${table} order by id`);
    await eventually(() => {
      for (const { copy } of readers) {
        const copied = [...copy.rows.values()].map(({ values }) => Number(values["id"])).sort((a, b) => a - b);
        expect(copied.length).toBe(ids.length);
        expect(copied.join()).toBe(ids.join());
      }
    }, patience);
  }

  /** The end of each partition of a table's topic, including open transactions. */
  async ends(table: string): Promise<readonly bigint[] | undefined> {
    const [topic, isolationLevel] = [topicOf(table), FetchIsolationLevels.READ_UNCOMMITTED];
    return (await this.#consumer().listOffsets({ topics: [topic], isolationLevel })).get(topic);
  }

  /** Writes an offset for the connector to each partition of its topic, in a transaction that is aborted. */
  async abortOffset(offset: object): Promise<void> {
    const connection = { clientId: "test", bootstrapBrokers: this.brokers.addresses("INTERNAL") };
    const options = { serializers: stringSerializers, idempotent: true, transactionalId: "test", retries: 20 };
    const producer = new Producer({ ...connection, ...options });
    const [key, value] = [[connector, { server: prefix }], offset].map((part) => JSON.stringify(part));
    const messages = Array.from({ length: offsetsTopic.partitions }, (_, partition) => {
      return { topic: offsetsTopic.name, partition, key, value };
    });
    const transaction = await producer.beginTransaction();
    await transaction.send({ messages });
    await transaction.abort();
    await producer.close();
  }

  async closeConsumers(): Promise<void> {
    await Promise.all(this.#consumers.splice(0).map((consumer) => consumer.close(true)));
  }

  async remove(): Promise<void> {
    await Promise.all([...this.workers, this.brokers].map(({ pod }) => pod.remove()));
    await this.database.remove();
  }

  #consumer(bootstrapBrokers = this.brokers.addresses("INTERNAL")) {
    const groupId = `reader-${crypto.randomUUID()}`;
    const options = { clientId: "test", groupId, bootstrapBrokers, deserializers: stringDeserializers };
    const consumer = new Consumer({ ...options, maxWaitTime: 500, requestTimeout: 60_000 });
    this.#consumers.push(consumer);
    return consumer;
  }

  async #follow(table: string, isolationLevel: number): Promise<Reader> {
    const reader = { operations: [] as string[], messages: 0, copy: new Copy() };
    const topics = [topicOf(table)];
    const stream = await this.#consumer().consume({ topics, mode: "earliest", autocommit: false, isolationLevel });
    stream.on("data", ({ topic, key, value }) => {
      reader.messages++;
      if (value) reader.operations.push((JSON.parse(value) as { op: string }).op);
      reader.copy.apply({ topic, key, value, headers: [] });
    });
    await eventually(() => reader.operations.length > 0, patience);
    return reader;
  }
}
