import "../../support/search/kafka-library.ts";
import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { KafkaBrokers } from "../../../components/stores/search/worker/brokers.ts";
import { Topics } from "../../../components/stores/search/worker/kafka.ts";
import type { Batch, Log, Positions } from "../../../components/stores/search/worker/parts.ts";
import { eventually } from "../../support/eventually.ts";
import { MockKafka } from "../../support/search/broker.ts";

let kafka: MockKafka;
let topics: Topics;
let log: Log;
let told: string[];
let password: string;

beforeEach(async () => {
  [kafka, told, password] = [new MockKafka(), [], "first"];
  const config = { brokers: [await kafka.addBroker()], mechanism: "PLAIN", topicPrefix: "shop" };
  topics = new Topics(new KafkaBrokers(config, { username: "a", password: () => password }), "shop", (line) =>
    told.push(line),
  );
  log = topics.logFor(() => undefined);
});
afterEach(async () => {
  await topics.close();
  kafka.close();
});

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n);
const event = (id: number) => JSON.stringify({ op: "c", after: { id }, source: { ts_ms: 1, txId: 1 } });
const insert = (table: string, ids: readonly number[], leader = 0) =>
  kafka.append(`shop.${table}`, ids.map(event), leader);
const columns = (tables: readonly string[]) => tables.map((table) => ({ table, column: "id" }));

function read(tables: readonly string[], from: Positions = {}) {
  const reader = log.read(columns(tables), from);
  const ids: number[] = [];
  /** Resolves with all ids so far. */
  const until = (condition: (batch: Batch) => boolean) =>
    eventually(
      () => {
        const batch = reader.take();
        ids.push(...batch.changes.map(({ values }) => Number(values[0]?.value)));
        return condition(batch) && ids;
      },
      { interval: 0.002 },
    );
  return {
    reader,
    until,
    toEnd: () => until(({ isAtEnd }) => isAtEnd),
    to: (id: number) => until(() => ids.includes(id)),
  };
}

test("a table without a topic holds up nothing, and is read from its first event on", async () => {
  const { id } = insert("products", [1]);
  const positions = await log.recent(columns(["products", "tags"]));
  expect(positions).toEqual({ "shop.products": { id, offsets: [1] } });
  const copy = read(["products", "tags"], positions);
  insert("products", [2]);
  expect(await copy.toEnd()).toEqual([2]);
  insert("tags", [3]);
  expect([await copy.to(3), told]).toEqual([[2, 3], []]);
});

test("a reader is not at the end while a full answer has crowded out one of its partitions", async () => {
  const tables = range(0, 10).map(String);
  for (const table of tables) insert(table, range(0, 100));
  expect(await read(tables).toEnd()).toHaveLength(1000);
});

test("a broker that joins later is found, for a new topic and for a moved leader", async () => {
  const products = insert("products", [1]);
  const copy = read(["products", "tags"]);
  await copy.toEnd();
  await kafka.addBroker();
  insert("tags", [2], 1);
  await copy.to(2);
  products.leader = 1;
  insert("products", [3]);
  expect(await copy.to(3)).toEqual([1, 2, 3]);
});

test("fifty readers share two connections and each idle request", async () => {
  for (const n of range(0, 50)) insert(`t${n}`, [n]);
  expect((await Promise.all(range(0, 50).map((n) => read([`t${n}`]).toEnd()))).flat()).toEqual(range(0, 50));
  const { metadata, fetch } = Object.assign(kafka.asked, { metadata: [], fetch: [] });
  await eventually(() => metadata.length > 0 && fetch.length > 0, { interval: 0.1 });
  expect([kafka.sockets.length, ...new Set(metadata), ...new Set(fetch)]).toEqual([2, 51, 50]);
});

test("readers at different positions get each event once, whether another is held up, has lost events or is denied", async () => {
  const topic = Object.assign(insert("products", range(0, 3000)), { start: 5 });
  kafka.denied.add("shop.secrets");
  const from = (offset: number) => read(["products"], { "shop.products": { id: topic.id, offsets: [offset] } });
  const [stalled, lost, denied] = [from(5), from(4), read(["secrets"])];
  const starts = [5, 55, 1234, 3000];
  expect(await Promise.all(starts.map((start) => from(start).toEnd()))).toEqual(
    starts.map((start) => range(start, 3000)),
  );
  expect(await lost.until(({ isLost }) => isLost)).toEqual([]);
  expect([denied.reader.take().isAtEnd, told]).toEqual([false, ["Kafka: shop.secrets: TOPIC_AUTHORIZATION_FAILED"]]);
  expect((await stalled.until(() => true)).length).toBeLessThan(2200);
  expect(await stalled.toEnd()).toEqual(range(5, 3000));
});

test("a heartbeat counts when PostgreSQL has confirmed it and all events before it are read", async () => {
  kafka.append("__debezium-heartbeat.shop", ["{}"]);
  const { reader, until, toEnd } = read(["orders"]);
  await toEnd();
  expect(reader.take().heartbeatAt).toBeUndefined();
  // In a new topic, and more than a reader holds.
  for (const from of range(0, 60)) insert("orders", range(from * 100, from * 100 + 100));
  topics.capturedUntil = 5;
  expect(await until(({ heartbeatAt }) => heartbeatAt === 5)).toHaveLength(6000);
});

test("a new connection logs in with the current password", async () => {
  const copy = read(["products"]);
  insert("products", [1]);
  await copy.to(1);
  expect(new Set(kafka.passwords.splice(0))).toEqual(new Set(["first"]));
  password = "second";
  for (const socket of kafka.sockets) socket.destroy();
  insert("products", [2]);
  await copy.to(2);
  expect(new Set(kafka.passwords)).toEqual(new Set(["second"]));
});
