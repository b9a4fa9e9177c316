// The part of the application that changes rows and migrates, in a pod of nx-backend. RUN is part of its tables' names, because topics
// outlive tables.
//   prepare RUN               creates the tables, and removes what an earlier run has left
//   write RUN SEED            writes until /tmp/stop exists. Prints {kind} for each commit, and {kind, code, message} for each error
//   copies RUN PREFIX         reads the tables' topics to the end with the consumer of docs/events.md, and prints where its copies differ
//   search RUN HOST...        prints where the collection on these nodes of Typesense differs from its table
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { fetchTypesense, kafkaOptions, postgresqlOptions } from "../store-options.ts";
import { drawing } from "./schedule.ts";

const [command, run, ...args] = process.argv.slice(2);
const accounts = `ledger_${run}_accounts`;

const pool = new pg.Pool({ ...postgresqlOptions(), max: 1, connectionTimeoutMillis: 10_000, query_timeout: 20_000 });
// The next query reports a lost connection.
pool.on("error", () => undefined);
const rowsOf = async (text) => (await pool.query(text)).rows;
const ownTables = async () =>
  (await rowsOf("select tablename from pg_tables where schemaname = 'public' and tablename ~ '^ledger_'")).map(
    ({ tablename }) => tablename,
  );

/** The table `items` keeps its name, because the settings name it. Its truncate also empties the copies. */
async function prepare() {
  for (const table of await ownTables()) await pool.query(`drop table public.${table}`);
  await pool.query(`
    create table if not exists public.items (id serial primary key, version int not null default 0);
    create or replace view public.item_documents as select id, version from public.items;
    create table public.${accounts} (id int primary key, balance int not null default 0)`);
  await pool.query(`truncate public.items; insert into public.${accounts} (id) select generate_series(1, 10000)`);
}

async function write(seed) {
  const draw = drawing(Number(seed));
  const oneOf = (items) => items[draw(0, items.length - 1)];
  const unique = () => Date.now().toString(36);
  // They are spread over all chunks of a snapshot, and few enough to change several times.
  const account = () => 20 * draw(1, 500);
  // An ID is never used again, and a row lives for seconds. So no later event repairs a copy to which an old event has brought it back.
  const changes = [
    () => "insert into public.items default values",
    () =>
      `update public.items set version = version + 1 where id = (select max(id) - ${draw(0, 20)} from public.items)`,
    () => "delete from public.items where id < (select max(id) - 20 from public.items)",
    (amount = draw(1, 100)) => `update public.${accounts} set balance = balance - ${amount} where id = ${account()};
      update public.${accounts} set balance = balance + ${amount} where id = ${account()}`,
  ];
  const migrations = [
    (name) => `alter table public.items add ${name} text; update public.items set ${name} = id where id % 2 = 0`,
    (name) => `alter table public.${accounts} add ${name} int; create index on public.${accounts} (${name})`,
    (name) => `create table public.ledger_${run}_${name} (id int primary key, label text);
      insert into public.ledger_${run}_${name} select n, md5(n::text) from generate_series(1, 20) n`,
  ];
  for (let due = Date.now(); !existsSync("/tmp/stop"); await sleep(50)) {
    const kind = Date.now() < due ? "change" : "migration";
    if (kind === "migration") due = Date.now() + draw(15, 30) * 1000;
    const statements = kind === "change" ? oneOf(changes)() : oneOf(migrations)(`m${unique()}`);
    try {
      await pool.query(`set local lock_timeout = '2s'; ${statements}`);
      console.log(JSON.stringify({ kind }));
    } catch ({ code, message }) {
      console.log(JSON.stringify({ kind, code, message }));
      await sleep(500);
    }
  }
}

/** Prints the rows that only one side has. A field that is missing counts as NULL. */
function printDifferences(place, rows, found) {
  const line = (row) =>
    JSON.stringify(
      Object.fromEntries(
        Object.entries(row)
          .filter(([, value]) => value !== null)
          .sort(),
      ),
    );
  const missing = new Set(rows.map(line));
  for (const each of found.map(line)) if (!missing.delete(each)) console.log(`${place} wrongly has ${each}`);
  for (const each of missing) console.log(`${place} lacks ${each}`);
}

/** A copy can be right for a moment before a late event arrives, so it counts only at the end of every partition. */
async function copies(prefix) {
  const { keepCopies } = await import("/tmp/application/copy.mjs");
  const tables = ["items", ...(await ownTables())];
  const topicOf = (table) => `${prefix}.public.${table}`;
  const kafka = new Kafka({ ...kafkaOptions(), logLevel: logLevel.NOTHING });
  const [admin, consumer] = [kafka.admin(), kafka.consumer({ groupId: `nx.ledger-${randomUUID()}` })];
  const unread = new Map();
  for (const topic of tables.map(topicOf)) {
    for (const { partition, low, high } of await admin.fetchTopicOffsets(topic))
      if (low !== high) unread.set(`${topic} ${partition}`, Number(high));
  }
  // This event also comes for a batch that has only the markers of transactions.
  consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload: { topic, partition, lastOffset } }) => {
    if (Number(lastOffset) + 1 >= unread.get(`${topic} ${partition}`)) unread.delete(`${topic} ${partition}`);
  });
  let failure;
  consumer.on(consumer.events.CRASH, ({ payload }) => (failure = payload.error));
  const kept = await keepCopies(consumer, tables.map(topicOf));
  for (const deadline = Date.now() + 240_000; unread.size > 0; await sleep(200)) {
    if (failure) throw failure;
    if (Date.now() > deadline) throw new Error(`the consumer has not reached the end of ${[...unread.keys()]}`);
  }
  await Promise.all([consumer.disconnect(), admin.disconnect()]);
  for (const table of tables) {
    const copy = [...kept.get(topicOf(table)).rows.values()].map(({ values }) => values);
    printDifferences(`the copy of ${table}`, await rowsOf(`table public.${table}`), copy);
  }
}

async function search(...hosts) {
  const rows = await rowsOf("select id::text, version from public.item_documents");
  for (const host of hosts) {
    const variables = (name) => (name === "TYPESENSE_HOST" ? host : process.env[`APP_ENV_${name}`]);
    const response = await fetchTypesense("/collections/items/documents/export", {}, variables);
    const text = await response.text();
    if (!response.ok) throw new Error(`${host}: ${response.status} ${text}`);
    const lines = text.split("\n").filter((line) => line !== "");
    printDifferences(
      host,
      rows,
      lines.map((line) => JSON.parse(line)),
    );
  }
}

await { prepare, write, copies, search }[command](...args);
await pool.end();
