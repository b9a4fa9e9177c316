// A client of all stores, with the variables of its own Secret. Prints the result of one function below as JSON: NAME ARGUMENT...
// An error is a result too: { "refused": MESSAGE }.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { Queue, Worker } from "bullmq";
import { Cluster } from "ioredis";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { Client } from "typesense";
import { kafkaOptions, postgresqlOptions, redisArguments, typesenseOptions } from "./store-options.ts";

const orRefusal = (result) => result.catch((error) => ({ refused: error.message }));

async function inTurn(items, action) {
  const results = [];
  for (const item of items) results.push(await orRefusal(action(item)));
  return results;
}

async function redis(use) {
  const redisOptions = {
    maxRetriesPerRequest: null,
  };
  const cluster = new Cluster(...redisArguments({ redisOptions, slotsRefreshTimeout: 15_000 }, use));
  await once(cluster, "ready").catch((error) => Promise.reject(error.lastNodeError ?? error));
  return cluster;
}

async function postgresql(mode = "", login = {}) {
  const client = new pg.Client({ ...postgresqlOptions(mode), ...login });
  await client.connect();
  return client;
}

const kafka = () => new Kafka({ ...kafkaOptions(), connectionTimeout: 10_000, logLevel: logLevel.NOTHING });

const typesense = () =>
  new Client({ ...typesenseOptions(), connectionTimeoutSeconds: 30, numRetries: 0, logLevel: "silent" });

const commands = {
  /** The rows of each statement. */
  async sql(...statements) {
    const client = await postgresql();
    return inTurn(statements, async (text) => (await client.query({ text, rowMode: "array" })).rows?.flat());
  },

  /** What another login gets in each mode, while this one asks for more connections than the poolers have. */
  crowd: (user) =>
    inTurn(["", "SESSION_"], async (mode) => {
      const connections = (length, login) => Promise.all(Array.from({ length }, () => postgresql(mode, login)));
      // They hold their connections until the other login, which has this lock, has got further ones.
      const other = { user, password: process.env.OTHER_PASSWORD, query_timeout: 40_000 };
      const [[holder, ...others], crowd] = [await connections(5, other), await connections(80)];
      await holder.query("begin; select pg_advisory_xact_lock(1)");
      const reports = crowd.map((client) =>
        client.query("select pg_advisory_xact_lock_shared(1)").then(() => client.end()),
      );
      // PgBouncer adds its reserve after five seconds.
      await holder.query("select pg_sleep(7)");
      const answers = await inTurn(others, async (client) => {
        const { rows } = await client.query("select current_user");
        await client.end();
        return rows[0].current_user;
      });
      await holder.query("commit");
      await Promise.all([holder.end(), ...reports]);
      return [...new Set(answers)];
    }),

  /** The reply to each command. */
  async redis(...lines) {
    const cluster = await redis("CACHE");
    return inTurn(lines, (line) => cluster.call(...line.split(" ")));
  },

  /** What a worker makes of a job, and how many workers the queue sees. */
  async bullmq(prefix) {
    const options = { prefix, connection: await redis("BULLMQ") };
    const queue = new Queue("sums", options);
    const worker = new Worker("sums", async ({ data }) => data.number + 1, options);
    const completed = once(worker, "completed");
    await queue.add("increment", { number: 1 });
    return [(await completed)[1], (await queue.getWorkers()).length];
  },

  async topics() {
    const admin = kafka().admin({ retry: { retries: 0 } });
    await admin.connect();
    return admin.listTopics();
  },

  async send(topic) {
    const producer = kafka().producer();
    await producer.connect();
    return producer.send({ topic, messages: [{ value: "1" }] });
  },

  async produce(topic, value) {
    const [admin, producer] = [kafka().admin(), kafka().producer()];
    await Promise.all([admin.connect(), producer.connect()]);
    await admin.createTopics({ topics: [{ topic }], waitForLeaders: false });
    return (await producer.send({ topic, messages: [{ value }] })).map(({ errorCode }) => errorCode);
  },

  /** The value of a topic's first record. */
  async consume(topic, groupId) {
    const consumer = kafka().consumer({ groupId });
    await consumer.subscribe({ topic, fromBeginning: true });
    return new Promise((resolve) =>
      consumer.run({ eachMessage: async ({ message }) => resolve(JSON.parse(message.value)) }),
    );
  },

  async index(name, title) {
    await typesense()
      .collections()
      .create({ name, fields: [{ name: "title", type: "string" }] });
    return typesense().collections(name).documents().create({ id: "1", title });
  },

  search: (...names) =>
    inTurn(names, async (name) => {
      const { hits } = await typesense().collections(name).documents().search({ q: "*", query_by: "title" });
      return hits.map(({ document }) => document.title);
    }),

  drop: (name) => typesense().collections(name).delete(),

  /** Those of the addresses HOST:PORT that accept a connection. */
  async open(...addresses) {
    const attempts = addresses.map((address) => {
      const [host, port] = address.split(":");
      return once(connect({ host, port: Number(port) }), "connect", { signal: AbortSignal.timeout(5000) });
    });
    const results = await Promise.allSettled(attempts);
    return addresses.filter((_, index) => results[index].status === "fulfilled");
  },

  /** Ends after the first connection. */
  accept: (port) => once(createServer().listen(Number(port)), "connection").then(() => "accepted"),
};

const [command, ...args] = process.argv.slice(2);
process.stdout.write(JSON.stringify(await orRefusal(commands[command](...args))), () => process.exit());
