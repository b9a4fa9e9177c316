// Uses the shop of docs/search.md in a pod of nx-backend, after its example has run there. Prints lines of JSON.
//   change STOP    changes the three tables at random until the file STOP exists: {done}, {error}
//   search STOP    searches the alias until then: {found}, {failed, error}
//   differences    the ids in which collection and view differ, and the number of rows
//   expire STATEMENT   runs it, and deletes all events of the products once its own has arrived
//   clear          deletes the workers' collections and their aliases
//   request METHOD PATH [BODY]   asks Typesense
import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { Kafka, logLevel } from "kafkajs";
import { Client } from "typesense";
import { fetchTypesense, kafkaOptions, typesenseOptions } from "./store-options.ts";

const print = (value) => console.log(JSON.stringify(value));
const shop = async () => (await import("/tmp/application/shop/database.mjs")).database;
const products = () =>
  new Client({ ...typesenseOptions(), numRetries: 0, connectionTimeoutSeconds: 30, logLevel: "silent" })
    .collections("products")
    .documents();

let seed = 55;
const random = (count) => 1 + ((seed = (seed * 48271) % 2147483647) % count);
const word = () => ["red", "lamp", "oak", "chair", "xanh", "bàn"][random(6) - 1] + random(50);
const [product, category] = [() => random(300), () => random(8)];

/** Entities with ids of their own need `query`: TypeORM leaves out generated columns. */
const changes = [
  (manager) =>
    manager.query("insert into public.categories values ($1, $2) on conflict do nothing", [category(), word()]),
  ...Array.from(
    { length: 3 },
    () => (manager) =>
      manager.query("insert into sale.products values ($1, $2, $3, true, $4) on conflict do nothing", [
        product(),
        word(),
        random(9999) / 100,
        category(),
      ]),
  ),
  (manager) => manager.update("products", product(), { title: word() }),
  (manager) => manager.update("products", product(), { category_id: category() }),
  (manager) => manager.update("products", product(), { is_listed: random(4) > 1 }),
  (manager) => manager.update("products", product(), { id: product() }),
  (manager) => manager.delete("products", product()),
  (manager) => manager.update("categories", category(), { name: word() }),
  (manager) => random(10) === 1 && manager.delete("categories", category()),
  (manager) => manager.insert("product_tags", { product_id: product(), tag: word() }),
  (manager) => manager.insert("product_tags", { product_id: product(), tag: word() }),
  (manager) => manager.update("product_tags", { product_id: product() }, { product_id: product() }),
  (manager) => manager.delete("product_tags", { product_id: product() }),
];

async function change(stop) {
  const database = await shop();
  for (let done = 0; !existsSync(stop); await pause(10)) {
    try {
      await database.transaction(async (manager) => {
        for (let left = random(3); left > 0; left--) await changes[random(changes.length) - 1](manager);
      });
      if (++done % 20 === 0) print({ done });
    } catch (error) {
      // A violated key rolls the transaction back, which is wanted.
      if (!error.code?.startsWith("23")) print({ error: error.message });
    }
  }
}

async function search(stop) {
  for (const documents = products(); !existsSync(stop); await pause(100)) {
    await documents.search({ q: "*" }).then(
      ({ found }) => print({ found }),
      (error) => print({ failed: Date.now(), error: error.message }),
    );
  }
}

async function differences() {
  const rows = await (await shop()).query("select * from sale.product_documents");
  const lines = (await products().export()).split("\n").filter(Boolean);
  const stored = new Map(lines.map((line) => JSON.parse(line)).map((document) => [document.id, document]));
  const expected = new Map(
    rows.map(({ id, price, category, ...row }) => [
      `${id}`,
      { id: `${id}`, price: Number(price), ...(category && { category }), ...row },
    ]),
  );
  const ids = [...new Set([...stored.keys(), ...expected.keys()])];
  print({ rows: rows.length, ids: ids.filter((id) => !isDeepStrictEqual(stored.get(id), expected.get(id))) });
}

async function expire(statement) {
  const admin = new Kafka({ ...kafkaOptions(), logLevel: logLevel.NOTHING }).admin();
  const topic = "nx_seller_core.sale.products";
  const ends = async () =>
    (await admin.fetchTopicOffsets(topic)).map(({ partition, high }) => ({ partition, offset: high }));
  const sum = async () => (await ends()).reduce((total, { offset }) => total + Number(offset), 0);
  await admin.connect();
  const before = await sum();
  await (await shop()).query(statement);
  while ((await sum()) === before) await pause(100);
  await admin.deleteTopicRecords({ topic, partitions: await ends() });
  print({});
}

async function clear() {
  const typesense = new Client({ ...typesenseOptions(), connectionTimeoutSeconds: 100 });
  const ours = /^nx_search_state$|_nx_\d+$/;
  for (const { name, collection_name } of (await typesense.aliases().retrieve()).aliases) {
    if (ours.test(collection_name)) await typesense.aliases(name).delete();
  }
  for (const { name } of await typesense.collections().retrieve()) {
    if (ours.test(name)) await typesense.collections(name).delete();
  }
  print({});
}

async function request(method, path, body) {
  print(await (await fetchTypesense(path, { method, body })).json());
}

const [command, ...args] = process.argv.slice(2);
await { change, search, differences, expire, clear, request }[command](...args);
process.stdout.write("", () => process.exit(0));
