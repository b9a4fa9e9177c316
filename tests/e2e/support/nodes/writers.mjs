// Clients of every store, in a pod of nx-backend. The id of a write is the time at which it began.
//   write        writes twice a second to each store, and follows the rows' change events and their way into
//                search. Prints {stream, id} for each acknowledgement or arrival, and {stream, error} for each error.
//   read         prints the ids in every store, as one line of JSON
import { execFileSync, spawn } from "node:child_process";
import { connect, Socket } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import tls from "node:tls";
import { Cluster } from "ioredis";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import pg from "pg";
import { within } from "../../../../components/stores/search/worker/errors.ts";
import { fetchTypesense, kafkaOptions, kcatArguments, postgresqlOptions, redisArguments } from "../store-options.ts";

const [command] = process.argv.slice(2);
const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
const linesOf = (text) => text.split("\n").filter((line) => line !== "");

/** Milliseconds. Shorter than in docs/clients.md, so that a pause is the servers' and not the client's. */
const timeout = command === "write" ? 3000 : 30_000;

const pool = new pg.Pool({
  ...postgresqlOptions(),
  connectionTimeoutMillis: timeout,
  stream() {
    const socket = new Socket();
    return socket.setTimeout(timeout, () => socket.destroy(new Error("no reply")));
  },
}).on("error", ({ message }) => console.error(message));

const redis = new Cluster(
  ...redisArguments({
    redisOptions: {
      connectTimeout: timeout,
      socketTimeout: timeout,
      commandTimeout: timeout,
    },
  }),
).on("error", ({ message }) => console.error(message));
/** One in each shard. */
const sets = ["{a}:written", "{b}:written", "{c}:written"];

const topic = "nx.written";
const producer = new Kafka({
  ...kafkaOptions(),
  logLevel: logLevel.NOTHING,
  retry: { maxRetryTime: 1000 },
  // docs/clients.md explains this.
  socketFactory: ({ host, port, ssl, onConnect }) => {
    const socket = (ssl ? tls.connect : connect)({ host, port, ...ssl }, onConnect).setTimeout(timeout);
    const end = socket.end.bind(socket);
    socket.end = () => (socket.connecting ? socket : end());
    return socket.on("timeout", () => socket.emit("end"));
  },
}).producer({ allowAutoTopicCreation: false, createPartitioner: Partitioners.DefaultPartitioner });

/** Arguments of kcat. It reads without a consumer group, whose rebalancing would add to a pause. */
const consuming = (name) => [
  ...["-C", "-q", "-u", "-t", name, "-o", "beginning", "-m", "30"],
  ...kcatArguments(),
  ...["-Xtopic.metadata.refresh.interval.ms=3000"],
  ...["-Xsocket.timeout.ms=5000", "-Xsocket.connection.setup.timeout.ms=5000"],
];

async function request(path, body) {
  const { env } = process;
  const tried = env.APP_ENV_TYPESENSE_PROTOCOL;
  const response = await fetchTypesense(`/collections${path}`, {
    ...(body && { method: "POST", body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(timeout),
  }).catch((error) => {
    // A step of tls.mode changes the protocol of the port.
    if (env.APP_ENV_TLS_CA) env.APP_ENV_TYPESENSE_PROTOCOL = tried === "http" ? "https" : "http";
    throw error;
  });
  const text = await response.text();
  // 409: it exists already.
  if (!response.ok && response.status !== 409) throw new Error(`${response.status} ${text}`);
  return text;
}
/** A `fetch` of Node.js 22 to a node that stops may never settle, in spite of its signal. */
const typesense = (path, body) => within(timeout / 1000 + 1, request(path, body));
const documentsOf = async (name) =>
  linesOf(await typesense(`/${name}/documents/export`)).map((line) => JSON.parse(line).id);

/** `turn` counts successes: a shard or partition that takes no writes holds up its whole stream. */
const writes = {
  postgresql: (id) => pool.query("insert into public.acknowledged values ($1)", [id]),
  redis: (id, turn) => redis.sadd(sets[turn % 3], id),
  kafka: async (id, turn) => {
    if (turn === 0) await producer.connect();
    await producer.send({ topic, acks: -1, messages: [{ partition: turn % 3, value: String(id) }] });
  },
  typesense: async (id, turn) => {
    if (turn === 0) await typesense("", { name: "written", fields: [{ name: "number", type: "int64" }] });
    await typesense("/written/documents", { id: String(id), number: id });
  },
};

/** After a failover, each of the two poolers may refuse its first client (docs/production.md). Any other error counts. */
async function readRows(refusalsLeft = 2) {
  try {
    return (await pool.query("select id from public.acknowledged")).rows.map(({ id }) => id);
  } catch (error) {
    if (refusalsLeft === 0 || !error.message.startsWith("server login has been failing")) throw error;
    await sleep(2000);
    return readRows(refusalsLeft - 1);
  }
}

const reads = {
  postgresql: readRows,
  redis: async () => (await Promise.all(sets.map((set) => redis.smembers(set)))).flat(),
  kafka: () => linesOf(execFileSync("kcat", [...consuming(topic), "-e"], { encoding: "utf8", timeout })),
  typesense: () => documentsOf("written"),
  search: () => documentsOf("acknowledged"),
};

async function repeat(stream, action) {
  for (let turn = 0; ; await sleep(500)) {
    try {
      await action(turn);
      turn += 1;
    } catch ({ message }) {
      print({ stream, error: message });
    }
  }
}

function write() {
  for (const [stream, send] of Object.entries(writes)) {
    void repeat(stream, async (turn) => {
      const id = Date.now();
      await send(id, turn);
      print({ stream, id });
    });
  }
  void repeat("search", async () => {
    const { hits } = JSON.parse(await typesense("/acknowledged/documents/search?q=*&sort_by=number:desc&per_page=1"));
    for (const { document } of hits) print({ stream: "search", id: document.number });
  });
  // kcat exits as long as the topic does not exist.
  void repeat("events", async () => {
    const args = [...consuming("nx_seller_core.public.acknowledged"), "-f", "%k\n"];
    const kcat = spawn("kcat", args, { stdio: ["ignore", "pipe", "pipe"] });
    createInterface(kcat.stderr).on("line", (error) => print({ stream: "events", error }));
    for await (const key of createInterface(kcat.stdout)) print({ stream: "events", id: Number(JSON.parse(key).id) });
  });
}

async function read() {
  const stored = {};
  for (const [stream, ids] of Object.entries(reads)) stored[stream] = (await ids()).map(Number);
  process.stdout.write(JSON.stringify(stored), () => process.exit());
}

await { write, read }[command]();
