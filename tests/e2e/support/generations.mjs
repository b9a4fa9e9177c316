// An application with the shared login or that of a client, which reads its credentials at its start and retries nothing.
//   prepare      creates the table and the collection
//   work FILE    uses every store until FILE exists, and logs in again and again. Prints {client, error?} for each operation
//   hold         keeps one connection to each store that has logins, and prints the same for each use
//   logIn JSON   logs in at every node, and prints {store, node, error?} for each. JSON has the addresses of poolers and of Typesense
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster, Redis } from "ioredis";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import pg from "pg";
import { fetchTypesense, kafkaOptions, postgresqlOptions, redisArguments, typesenseOptions } from "./store-options.ts";

const [command, argument] = process.argv.slice(2);
const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
const ignore = () => undefined;

/** A login is tried once, and a busy machine may need this long for it. */
const patience = 30_000;

const [redisNodes, { redisOptions }] = redisArguments({ redisOptions: { connectTimeout: patience } });

function addressOf(node) {
  const [host, port] = node.split(":");
  return { host, port: Number(port) };
}

const kafkaAt = (brokers = kafkaOptions().brokers) =>
  new Kafka({
    ...kafkaOptions(),
    brokers,
    retry: { retries: 0 },
    connectionTimeout: patience,
    authenticationTimeout: patience,
    logLevel: logLevel.NOTHING,
  });

const newProducer = (brokers) =>
  kafkaAt(brokers).producer({ allowAutoTopicCreation: false, createPartitioner: Partitioners.DefaultPartitioner });
const send = (producer) => producer.send({ topic: "nx.steady", messages: [{ value: randomUUID() }] });

async function succeeded(request) {
  const response = await request;
  const text = await response.text();
  if (!response.ok) throw new Error(`${response.status} ${text}`);
}

const postToTypesense = (path, body) =>
  succeeded(
    fetchTypesense(path, { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(patience) }),
  );

/** Each opens a connection to one node, and resolves with functions that use and close it. */
const connect = {
  async postgresql(node) {
    const address = node === undefined ? {} : addressOf(node);
    const client = new pg.Client({ ...postgresqlOptions(), ...address, connectionTimeoutMillis: patience });
    await client.on("error", ignore).connect();
    return { use: () => client.query("select"), close: () => client.end() };
  },
  async redis(node = redisNodes[0]) {
    const client = new Redis({ ...redisOptions, ...addressOf(node), lazyConnect: true, retryStrategy: () => null });
    // ioredis emits Redis' refusal, and rejects only with "Connection is closed".
    let refusal;
    client.on("error", (error) => (refusal ??= error));
    await client.connect().catch((error) => Promise.reject(refusal ?? error));
    return { use: () => client.ping(), close: () => client.disconnect() };
  },
  async kafka(node) {
    const producer = newProducer(node && [node]);
    await producer.connect();
    return { use: () => send(producer), close: () => producer.disconnect() };
  },
  async typesense(node) {
    const headers = { "x-typesense-api-key": typesenseOptions().apiKey };
    const read = () => fetch(`http://${node}/collections/rotated`, { headers, signal: AbortSignal.timeout(patience) });
    return { use: () => succeeded(read()), close: ignore };
  },
};

async function logIn(store, node) {
  const { use, close } = await connect[store](node);
  try {
    await use();
  } finally {
    await close();
  }
}

/** Resolves with the error of an operation, if it has one. */
async function outcomeOf(operation) {
  try {
    await operation();
    return {};
  } catch (error) {
    return { error: [error.message, error.cause?.message].filter(Boolean).join(": ") || String(error) };
  }
}

async function repeat(client, pause, operation, stopFile = "/never") {
  while (!existsSync(stopFile)) {
    print({ client, ...(await outcomeOf(operation)) });
    await sleep(pause);
  }
}

async function work(stopFile) {
  // Like the manual's pool, this one leaves a stopping pooler in time.
  const pool = new pg.Pool({ ...postgresqlOptions(), maxLifetimeSeconds: 5, connectionTimeoutMillis: patience });
  pool.on("error", ignore).on("connect", (client) => client.on("error", ignore));
  const redis = new Cluster(...redisArguments({ slotsRefreshTimeout: patience })).on("error", ignore);
  const producer = newProducer();
  await producer.connect();
  let turn = 0;
  const operations = {
    postgresql: [200, () => pool.query("insert into sale.rotated values ($1)", [randomUUID()])],
    redis: [200, () => redis.set(`rotated:${randomUUID()}`, "1", "EX", 60)],
    "redis login": [500, () => logIn("redis", redisNodes[turn++ % redisNodes.length])],
    kafka: [200, () => send(producer)],
    // The manual's producer closes idle connections, and so logs in again for its next message.
    "idle kafka": [
      5000,
      async () => {
        const idle = newProducer();
        await idle.connect();
        await send(idle).finally(() => idle.disconnect());
      },
    ],
    typesense: [200, () => postToTypesense("/collections/rotated/documents", { title: "a" })],
  };
  await Promise.all(Object.entries(operations).map(([client, each]) => repeat(client, ...each, stopFile)));
}

if (command === "prepare") {
  const pool = new pg.Pool(postgresqlOptions());
  await pool.query("create table if not exists sale.rotated (id uuid primary key)");
  await postToTypesense("/collections", { name: "rotated", fields: [{ name: "title", type: "string" }] });
}
if (command === "work") await work(argument);
if (command === "hold") {
  await Promise.all(
    ["postgresql", "redis", "kafka"].map(async (store) => repeat(store, 1000, (await connect[store]()).use)),
  );
}
if (command === "logIn") {
  const nodes = { ...JSON.parse(argument), redis: redisNodes, kafka: kafkaOptions().brokers };
  for (const [store, addresses] of Object.entries(nodes))
    for (const node of addresses) print({ store, node, ...(await outcomeOf(() => logIn(store, node))) });
}
process.stdout.write("", () => process.exit());
