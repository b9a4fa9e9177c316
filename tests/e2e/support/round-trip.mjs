// Clients of all stores, with the variables of shared-config and nx-shared-secret. The test bundles this file with its
// libraries, so it runs in any image of Node. Prints the result of one function below as JSON: NAME ARGUMENT...
import { once } from "node:events";
import { connect } from "node:net";
import { Consumer, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";
import { Cluster } from "ioredis";
import pg from "pg";
import { Client } from "typesense";
import { platformaticOptions, postgresqlOptions, redisArguments, typesenseOptions } from "./store-options.ts";

const kafka = () => ({
  clientId: "round-trip",
  ...platformaticOptions(),
});

const typesense = () => new Client({ ...typesenseOptions(), connectionTimeoutSeconds: 30 });

const commands = {
  async sql(statement) {
    const client = new pg.Client(postgresqlOptions());
    await client.connect();
    return (await client.query(statement)).rows;
  },

  /** Stores each key with itself as its value, and reads them. */
  async redis(...keys) {
    const cluster = new Cluster(...redisArguments({ slotsRefreshTimeout: 15_000 }));
    await Promise.all(keys.map((key) => cluster.set(key, key)));
    return Promise.all(keys.map((key) => cluster.get(key)));
  },

  async produce(topic, value) {
    await new Producer({ ...kafka(), serializers: stringSerializers }).send({ messages: [{ topic, value }], acks: -1 });
  },

  /** The value of a topic's first record. */
  async consume(topic) {
    const consumer = new Consumer({
      ...kafka(),
      groupId: `nx.round-trip-${Date.now()}`,
      deserializers: stringDeserializers,
    });
    const [{ value }] = await once(
      await consumer.consume({ topics: [topic], mode: "earliest", autocommit: false }),
      "data",
    );
    return value;
  },

  async index(name, title) {
    await typesense()
      .collections()
      .create({ name, fields: [{ name: "title", type: "string" }] });
    await typesense().collections(name).documents().create({ title });
  },

  async search(name, q) {
    const { hits } = await typesense().collections(name).documents().search({ q, query_by: "title" });
    return hits.map(({ document }) => document.title);
  },

  /** Those of the addresses IP:PORT that accept a connection. A network may drop or reject the others. */
  async open(...addresses) {
    const attempts = addresses.map((address) => {
      const [, host, port] = /^(.*):(\d+)$/.exec(address);
      return once(connect({ host, port: Number(port) }), "connect", { signal: AbortSignal.timeout(5000) });
    });
    const results = await Promise.allSettled(attempts);
    return addresses.filter((_, index) => results[index].status === "fulfilled");
  },
};

const [command, ...args] = process.argv.slice(2);
commands[command](...args).then((result) => process.stdout.write(JSON.stringify(result ?? null), () => process.exit()));
