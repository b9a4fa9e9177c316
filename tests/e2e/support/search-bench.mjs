// Measures the shop of docs/search.md from a pod of nx-backend. Prints one line of JSON.
//   delays SECONDS [NOTES]   commits 200 changes a second, and searches for every 50th: {delays, rate}. 20 more a second go to
//                    so many tables of notes
//   notes COUNT TITLE   waits until each collection of notes has this title
//   import           imports the collection's documents into a new one, in a single request: {seconds, documents}
//   count FILTER     the number of documents
import { createReadStream, createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { setTimeout as pause } from "node:timers/promises";
import pg from "pg";
import { Client } from "typesense";
import { postgresqlOptions, typesenseOptions } from "./store-options.ts";

const typesense = new Client({ ...typesenseOptions(), connectionTimeoutSeconds: 600 });
const products = typesense.collections("products");
const found = async (query) => (await products.documents().search({ query_by: "title", per_page: 1, ...query })).found;

async function delays(seconds, notes) {
  const database = new pg.Pool(postgresqlOptions());
  const [start, run, changes] = [performance.now(), Date.now().toString(36), []];
  const change = async (n) => {
    const word = `${run}x${n}`;
    await database.query("update sale.products set title = $1 where id = $2", [
      `changed ${word}`,
      1 + ((n * 7) % 10_000),
    ]);
    const committed = performance.now();
    if (n % 50 !== 0) return { committed };
    while ((await found({ q: word, prefix: false, num_typos: 0, split_join_tokens: "off" })) === 0) await pause(20);
    return { committed, delay: (performance.now() - committed) / 1000 };
  };
  for (let n = 0; n < 200 * seconds; n++) {
    const early = start + 5 * n - performance.now();
    if (early > 0) await pause(early);
    changes.push(change(n));
    if (notes && n % 10 === 0)
      void database.query(`update sale.notes${(n / 10) % notes} set title = $1`, [`${run}x${n}`]);
  }
  const done = await Promise.all(changes);
  const lasted = (Math.max(...done.map(({ committed }) => committed)) - start) / 1000;
  return { delays: done.flatMap(({ delay }) => delay ?? []), rate: done.length / lasted };
}

async function notes(count, title) {
  for (let n = 0; n < count; n++) {
    while ((await typesense.collections(`notes${n}`).documents("1").retrieve()).title !== title) await pause(50);
  }
  return {};
}

async function plainImport() {
  const [file, name] = ["/tmp/documents.jsonl", "plain"];
  await pipeline(await products.documents().exportStream(), createWriteStream(file));
  await typesense.collections().create({ name, fields: (await products.retrieve()).fields });
  const start = performance.now();
  await typesense.collections(name).documents().importStream(createReadStream(file), { action: "upsert" });
  const seconds = (performance.now() - start) / 1000;
  return { seconds, documents: (await typesense.collections(name).delete()).num_documents };
}

const [command, ...args] = process.argv.slice(2);
const count = (filter_by) => found({ q: "*", filter_by });
process.stdout.write(JSON.stringify(await { delays, notes, import: plainImport, count }[command](...args)), () =>
  process.exit(0),
);
