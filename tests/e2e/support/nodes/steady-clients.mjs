// Clients in a pod of nx-backend that each begin five operations a second, whether or not the earlier ones have ended, and retry
// nothing. The id of an operation is the time at which it is due. They run until the file named by the argument exists.
// Prints lines of JSON: {started} after five seconds, {client, error} for each failed operation, and {results} at the end.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "ioredis";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { pool } from "/tmp/application/node-pg.mjs";
import { kafkaOptions, kcatArguments, postgresqlOptions, redisArguments } from "../store-options.ts";

const [stopFile] = process.argv.slice(2);
const print = (line, done) => process.stdout.write(`${JSON.stringify(line)}\n`, done);
const logAs = (name) => (error) => console.error(`${name}: ${error.message}`);

// Without these listeners, a lost connection would end the process.
const defaultPool = new pg.Pool(postgresqlOptions())
  .on("error", logAs("idle connection of the default pool"))
  .on("connect", (client) => client.on("error", logAs("connection of the default pool")));
const redis = new Cluster(...redisArguments({})).on("error", logAs("ioredis"));
const producer = new Kafka({ ...kafkaOptions(), logLevel: logLevel.NOTHING }).producer();

/** One in each shard. */
const sets = ["{a}:steady", "{b}:steady", "{c}:steady"];
const topic = "nx.steady";

const onPostgresql = (connections, name) => ({
  async write(id) {
    const client = await connections.connect();
    try {
      await client.query("begin");
      await client.query("insert into public.steady values ($1, $2)", [name, id]);
      await client.query("commit");
    } catch (error) {
      client.release(error);
      throw error;
    }
    client.release();
  },
  read: async () => (await pool.query("select id from public.steady where pool = $1", [name])).rows.map(({ id }) => id),
});

const clients = {
  "node-pg": onPostgresql(pool, "manual"),
  "node-pg with defaults": onPostgresql(defaultPool, "default"),
  ioredis: {
    write: (id) => redis.sadd(sets[id % 3], id),
    read: async () => (await Promise.all(sets.map((set) => redis.smembers(set)))).flat(),
  },
  KafkaJS: {
    write: (id) => producer.send({ topic, messages: [{ value: String(id) }] }),
    read() {
      const args = ["-C", "-q", "-e", "-t", topic, "-o", "beginning", "-m", "30", ...kcatArguments()];
      return execFileSync("kcat", args, { encoding: "utf8", timeout: 60_000, maxBuffer: Infinity }).split("\n");
    },
  },
};

/** The operations of all clients. Each gets its `end`, and an `error` if it fails. */
const operations = [];

async function perform(client, id) {
  const operation = { client, id };
  operations.push(operation);
  try {
    await clients[client].write(id);
  } catch (error) {
    operation.error = [error.code, error.message].filter(Boolean).join(" ") || String(error);
    print({ client, error: operation.error });
  }
  operation.end = Date.now();
}

async function resultOf(client) {
  const own = operations.filter((operation) => operation.client === client);
  const acknowledged = own.filter(({ end, error }) => end !== undefined && error === undefined);
  const waits = own.map(({ id, end = Date.now() }) => ({ since: id, seconds: (end - id) / 1000 }));
  const unanswered = own.filter(({ end }) => end === undefined).length;
  const stored = new Set((await clients[client].read()).map(Number));
  return {
    client,
    begun: own.length,
    acknowledged: acknowledged.length,
    unanswered,
    lost: acknowledged.flatMap(({ id }) => (stored.has(id) ? [] : new Date(id).toISOString())),
    longestWait: waits.reduce((longest, wait) => (wait.seconds > longest.seconds ? wait : longest)),
  };
}

await Promise.all([pool.query("select"), defaultPool.query("select"), redis.ping(), producer.connect()]);
// Four times as many operations keep both cores of a small machine busy, before the planned work has begun.
const start = Date.now();
const performed = [];
for (let id = start; !existsSync(stopFile); id += 200) {
  await sleep(Math.max(0, id - Date.now()));
  for (const client of Object.keys(clients)) performed.push(perform(client, id));
  if (id === start + 5000) print({ started: true });
}
await Promise.race([Promise.all(performed), sleep(120_000)]);
print({ results: await Promise.all(Object.keys(clients).map(resultOf)) }, () => process.exit());
