// A service on IGNIS and Bun. It does each kind of work twice a second, and prints {kind, id} or {kind, error} for each.
import { stringDeserializers, stringSerializers } from "@platformatic/kafka";
import {
  BaseApplication,
  BaseDataSource,
  BaseEntity,
  datasource,
  model,
  PersistableRepository,
  repository,
} from "@venizia/ignis";
import { RedisClusterHelper } from "@venizia/ignis-helpers";
import { BullMQHelper } from "@venizia/ignis-helpers/bullmq";
import { drizzle } from "drizzle-orm/node-postgres";
import { pgSchema, text } from "drizzle-orm/pg-core";
import { setTimeout } from "node:timers/promises";
import pg from "pg";
import "/tmp/application/absent-broker.mjs";
import { releaseLostConnections } from "/tmp/application/drizzle/release-lost.mjs";
import { platformaticOptions, postgresqlOptions, redisArguments } from "../store-options.ts";

// It requires @platformatic/kafka, which Bun refuses until that module has been imported.
const { KafkaConsumerHelper, KafkaProducerHelper } = await import("@venizia/ignis-helpers/kafka");

const { env } = process;
const print = (kind, id) => console.log(JSON.stringify({ kind, id }));
const printError = (kind) => (error) => console.log(JSON.stringify({ kind, error: error.message }));

class Receipt extends BaseEntity {
  static schema = pgSchema("sale").table("Receipt", { id: text("id").primaryKey() });
  static relations = () => [];
}
class Postgres extends BaseDataSource {
  constructor() {
    // With one connection, the first one that is not released stops all transactions.
    super({ name: "Postgres", config: { ...postgresqlOptions(), max: 1, connectionTimeoutMillis: 10_000 } });
  }
  configure() {
    this.pool = new pg.Pool(this.settings).on("error", printError("pool"));
    this.pool.on("connect", (client) => client.on("error", printError("pool")));
    releaseLostConnections(this.pool);
    this.connector = drizzle({ client: this.pool, schema: this.getSchema() });
  }
}
class Receipts extends PersistableRepository {}
model({ type: "entity" })(Receipt);
datasource({ driver: "node-postgres" })(Postgres);
repository({ model: Receipt, dataSource: Postgres })(Receipts);

class Application extends BaseApplication {
  getAppInfo() {
    return { name: "sale", version: "1", description: "A test" };
  }
  preConfigure() {
    this.dataSource(Postgres);
    this.repository(Receipts);
  }
  staticConfigure() {}
  postConfigure() {}
  setupMiddlewares() {}
}
// It refuses to start with an empty variable.
const application = new Application({ scope: "sale", config: { path: { base: "/", isStrict: true } } });
application.init();
await application.start();
const receipts = application.get({ key: "repositories.Receipts" });

function redis(use, more) {
  const retries = { maxRedirections: 100, retryDelayOnFailover: 300, retryDelayOnClusterDown: 300 };
  const timeouts = { connectTimeout: 3000, socketTimeout: 12_000 };
  const [addresses, clusterOptions] = redisArguments({ ...retries, redisOptions: { ...timeouts, ...more } }, use);
  const nodes = addresses.map((address) => address.split(":")).map(([host, port]) => ({ host, port }));
  return new RedisClusterHelper({ name: use, nodes, clusterOptions });
}
const cache = redis("CACHE", { commandTimeout: 30_000 });
const [publisher, subscriber] = [redis("WEBSOCKET", { commandTimeout: 30_000 }), redis("WEBSOCKET")];
subscriber.getClient().on("message", (_, payload) => print("fan-out", JSON.parse(payload).id));
subscriber.subscribe({ topic: "receipts" });
// The helper has no prefix, so the name has the braces.
const jobs = {
  queueName: "{receipts}",
  identifier: "jobs",
  redisConnection: redis("BULLMQ", { maxRetriesPerRequest: null }),
};
const { queue } = new BullMQHelper({ ...jobs, role: "queue" });
const { worker } = new BullMQHelper({
  ...jobs,
  role: "worker",
  onWorkerData: async ({ data }) => print("job", data.id),
});
for (const each of [queue, worker]) each.on("error", printError("job"));

const kafka = { ...platformaticOptions(), clientId: "sale", connectTimeout: 5000, requestTimeout: 30_000 };
const paid = "nx.seller.payment.success";
const producer = new KafkaProducerHelper({
  ...kafka,
  serializers: stringSerializers,
  idempotent: true,
  compression: "lz4",
});

/** The loop of docs/clients.md. One of the tables stays empty. */
async function consume() {
  const topics = [paid, "nx.seller.sale.Receipt", "nx.seller.public.Category"];
  const group = { groupId: `SVC-00040-${process.argv[2]}`, sessionTimeout: 15_000, rebalanceTimeout: 15_000 };
  for (; ; await setTimeout(2000)) {
    const consumer = new KafkaConsumerHelper({
      ...kafka,
      ...group,
      deserializers: stringDeserializers,
      autocommit: false,
    }).getConsumer();
    try {
      for await (const message of await consumer.consume({ topics, mode: "committed", fallbackMode: "earliest" })) {
        if (message.topic === paid) print("domain event", message.value);
        else if (message.value) print("change event", JSON.parse(message.value).payload.after?.id);
        await message.commit();
      }
    } catch (error) {
      printError("consumer")(error);
    }
    consumer.close(true).catch(printError("consumer"));
  }
}
void consume();

const work = {
  async transaction(id) {
    const transaction = await receipts.beginTransaction();
    // The framework only logs a commit that fails.
    await receipts.create({ data: { id }, options: { transaction } }).finally(() => transaction.commit());
    return (await receipts.findById({ id }))?.id;
  },
  async cache(id) {
    await cache.set({ key: `receipt:${id}`, value: id });
    return cache.get({ key: `receipt:${id}`, transform: JSON.parse });
  },
  queue: (id) => queue.add("print", { id }).then(() => id),
  publish: (id) => publisher.publish({ topics: ["receipts"], payload: { id } }).then(() => id),
  payment: (id) =>
    producer
      .getProducer()
      .send({ messages: [{ topic: paid, key: id, value: id }] })
      .then(() => id),
  async search() {
    const [protocol, host, port] = env.APP_ENV_TYPESENSE_NODES.split(",")[0].split(":");
    const url = `${protocol}://${host}:${port}/collections/receipts/documents/search?q=*&sort_by=number:desc&per_page=1`;
    const headers = { "x-typesense-api-key": env.APP_ENV_TYPESENSE_API_KEY };
    const answer = await fetch(url, { headers, tls: { ca: env.APP_ENV_TLS_CA }, signal: AbortSignal.timeout(5000) });
    return (await answer.json()).hits?.[0]?.document.id;
  },
};
for (const [kind, operation] of Object.entries(work)) {
  void (async () => {
    // An id is the time, and a digit for the pod.
    for (; ; await setTimeout(500))
      await operation(`${Date.now()}${process.argv[2]}`).then((id) => print(kind, id), printError(kind));
  })();
}
