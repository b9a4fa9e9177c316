// Runs in a pod of nx-backend with shared-config and nx-shared-secret as its environment. Prints lines of JSON.
//   change COUNT             runs COUNT inserts, updates and deletes on sale.orders, retries each until it is
//                            committed, prints the number done
//   follow TOPIC             prints every event of a Kafka topic, from its beginning
//   index TOPIC COLLECTION   like follow, and applies the events to a Typesense collection
//   search COLLECTION WORD   prints the documents that match
//   count COLLECTION         prints the number of documents
//   topics                   prints the partitions and replicas of every topic
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Admin, Consumer, FetchIsolationLevels, ListOffsetTimestamps, stringDeserializers } from "@platformatic/kafka";
import pg from "pg";
import { fetchTypesense, platformaticOptions, postgresqlOptions } from "./store-options.ts";

const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);

/** The n-th change; idempotent. Every five changes insert three rows, update the second and delete the first. */
function statement(n) {
  if (n % 5 === 0) return ["delete from sale.orders where id = $1", [n - 4]];
  if (n % 5 === 4) return ["update sale.orders set note = 'updated', change = $1 where id = $2", [n, n - 2]];
  return [
    "insert into sale.orders (id, note, change) values ($1, 'inserted', $1) on conflict (id) do update set change = $1",
    [n],
  ];
}

async function connect() {
  const client = new pg.Client({ ...postgresqlOptions(), connectionTimeoutMillis: 5000, query_timeout: 15_000 });
  // the next query reports a lost connection
  client.on("error", () => undefined);
  await client.connect();
  return client;
}

const clients = 2;

/** Each client makes whole groups of five, in their order. */
async function change(count) {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  let done = 0;
  const report = () => {
    done += 1;
    if (done % 100 === 0) print({ done });
  };
  const own = (client) => numbers.filter((n) => Math.floor((n - 1) / 5) % clients === client);
  await Promise.all(Array.from({ length: clients }, (_, client) => commit(own(client), report)));
}

async function commit(numbers, onCommitted) {
  let client;
  for (let index = 0; index < numbers.length;) {
    try {
      client ??= await connect();
      await client.query(...statement(numbers[index]));
      onCommitted();
      index += 1;
      // keeps changes in flight while the test breaks something
      await sleep(5);
    } catch (error) {
      print({ error: error.message });
      client?.end().catch(() => undefined);
      client = undefined;
      await sleep(200);
    }
  }
  await client?.end();
}

const kafka = {
  clientId: "cdc",
  ...platformaticOptions(),
};

async function typesense(method, path, body, accepted = []) {
  const response = await fetchTypesense(path, {
    method,
    body,
    signal: AbortSignal.timeout(20_000),
  });
  const text = await response.text();
  if (!response.ok && !accepted.includes(response.status)) throw new Error(`${method} ${path}: ${text}`);
  return text.split("\n").map((line) => JSON.parse(line));
}

/** Applies the last event of each row to its document. Events without a key belong to no document. */
async function apply(collection, events) {
  const documents = `/collections/${collection}/documents`;
  const rows = new Map(events.filter(({ row }) => row).map(({ row, event }) => [row.id, event?.after]));
  const kept = [...rows.values()].filter((row) => row);
  const deleted = [...rows.keys()].filter((id) => !rows.get(id));
  if (kept.length > 0) {
    const lines = kept.map((row) => JSON.stringify({ ...row, id: String(row.id) })).join("\n");
    const results = await typesense("POST", `${documents}/import?action=upsert`, lines);
    const failed = results.find(({ success }) => !success);
    if (failed) throw new Error(`import: ${failed.error}`);
  }
  if (deleted.length > 0) await typesense("DELETE", `${documents}?filter_by=id:[${deleted.join()}]`);
}

async function index(topic, collection) {
  const fields = [
    { name: "note", type: "string" },
    { name: "change", type: "int32" },
  ];
  await typesense("POST", "/collections", JSON.stringify({ name: collection, fields }), [409]);
  await follow(topic, (events) => apply(collection, events));
}

async function follow(topic, take = () => undefined) {
  // next offset of each partition
  let next;
  for (;;) {
    const consumer = new Consumer({ ...kafka, groupId: `nx.${randomUUID()}`, deserializers: stringDeserializers });
    try {
      const starts = await consumer.listOffsets({ topics: [topic], timestamp: ListOffsetTimestamps.EARLIEST });
      next ??= starts.get(topic);
      const offsets = next.map((offset, partition) => ({ topic, partition, offset }));
      // docs/events.md, "Transactions", says why this version of the library must read uncommitted messages.
      const isolationLevel = FetchIsolationLevels.READ_UNCOMMITTED;
      const stream = await consumer.consume({
        topics: [topic],
        mode: "manual",
        offsets,
        autocommit: false,
        isolationLevel,
      });
      for await (const first of stream) {
        const messages = [first];
        // all others that have arrived
        for (let message; (message = stream.read()) !== null;) messages.push(message);
        const events = messages.map(({ key, value }) => ({
          row: JSON.parse(key || "null"),
          event: JSON.parse(value || "null"),
        }));
        await take(events);
        for (const { row, event } of events) {
          const { op = "tombstone", before, after } = event ?? {};
          print({ key: row, op, before, after });
        }
        for (const { partition, offset } of messages) next[partition] = offset + 1n;
      }
    } catch (error) {
      print({ error: error.message });
    }
    await consumer.close(true).catch(() => undefined);
    await sleep(500);
  }
}

async function search(collection, word) {
  const query = new URLSearchParams({ q: word, query_by: "note", per_page: "250" });
  const [{ hits }] = await typesense("GET", `/collections/${collection}/documents/search?${query}`);
  for (const { document } of hits) print(document);
}

async function count(collection) {
  const [{ num_documents: documents }] = await typesense("GET", `/collections/${collection}`);
  print({ documents });
}

async function topics() {
  const admin = new Admin(kafka);
  const metadata = await admin.metadata({ topics: await admin.listTopics() });
  for (const [name, { partitions }] of metadata.topics) {
    print({ name, partitions: partitions.length, replicas: partitions.map(({ replicas }) => replicas.length) });
  }
}

const [command, ...args] = process.argv.slice(2);
await { change, follow, index, search, count, topics }[command](...args);
// A pipe takes only 64 kB at once.
process.stdout.write("", () => process.exit());
