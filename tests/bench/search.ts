import { readFileSync } from "node:fs";
import { ApplicationPod } from "../e2e/support/application-pod.ts";
import { eventually } from "../support/eventually.ts";
import { kubectl } from "../e2e/support/kubernetes.ts";
import { launch } from "../e2e/support/launcher.ts";
import { primary, sql as sqlAt } from "../e2e/support/postgresql.ts";
import { containerProcess } from "../e2e/support/processes.ts";
import { activeWorker, declareMore, declareShop, removeShop, runExample } from "../e2e/support/search.ts";
import { configure } from "../e2e/support/stack.ts";
import { median, noneOf, seconds, throughput, timesAsLong, type Measurement } from "./measure.ts";

const sizes = { small: 10_000, large: 1_000_000, category: 100_000 };
const sql = (statements: string) => sqlAt(primary, statements);
const client = new ApplicationPod("shop", "search-bench.mjs");
const ask = async <Answer>(...args: readonly string[]) =>
  JSON.parse(await client.run(args, { timeout: 900 })) as Answer;

/** Adds products with two tags each, in a schema that is not captured: their events would take longer than all measurements. */
async function grow(from: number, to: number): Promise<void> {
  const word = (n: string) => `substr(md5((${n})::text), 1, 7)`;
  for (let first = from; first <= to; first += 100_000) {
    await sql(`begin; create schema aside authorization nx_seller_operator; alter table sale.products set schema aside; alter table sale.product_tags set schema aside;
      with added as (
        insert into aside.products (id, title, price, category_id)
        select n, concat_ws(' ', ${word("n % 9973")}, ${word("n % 997")}, ${word("n % 97")}), n % 5000 / 10.0,
               case when n % ${sizes.large / sizes.category} = 0 then 1 else 2 + n % 199 end
          from generate_series(${first}, ${Math.min(to, first + 99_999)}) n returning id
      ) insert into aside.product_tags select id, 'tag' || id % count + count from added, unnest(array[50, 500]) count;
      alter table aside.products set schema sale; alter table aside.product_tags set schema sale; drop schema aside; commit`);
  }
  await sql("vacuum analyze sale.products, sale.product_tags, public.categories");
}

async function secondsOf(command: "rebuild" | "compare"): Promise<number> {
  const start = performance.now();
  await launch(["search", command, "products"], { timeout: 1800 });
  return (performance.now() - start) / 1000;
}

/** Seconds of the whole command, and the most memory of the worker meanwhile, in MiB. */
async function rebuild(): Promise<{ readonly seconds: number; readonly memory: number }> {
  const { pid } = await containerProcess(await activeWorker(sql), "worker");
  let memory = 0;
  const sample = setInterval(() => {
    memory = Math.max(memory, Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024);
  }, 100);
  const seconds = await secondsOf("rebuild").finally(() => clearInterval(sample));
  return { seconds, memory };
}

function latency(name: string, { delays, rate }: { delays: number[]; rate: number }): Measurement {
  const [middle, longest] = [median(delays), Math.max(...delays)];
  const measured = `${middle.toFixed(2)} s (longest ${longest.toFixed(2)} s, ${rate.toFixed(0)} changes/s)`;
  return { name: `search: commit to searchable, median, ${name}`, measured, limit: "1 s", ratio: middle };
}

const notes = Array.from({ length: 49 }, (_, n) => `notes${n}`);
const forNotes = (statement: (table: string) => string) =>
  sql(notes.map((name) => statement(`sale.${name}`)).join(";"));

/** The delay of products beside 49 further collections, and the time until all of these follow again after a takeover. */
async function fifty(): Promise<Measurement[]> {
  const count = String(notes.length);
  const delay = async () => median((await ask<{ delays: number[] }>("delays", "20", count)).delays);
  await forNotes(
    (table) =>
      `begin; set role nx_seller_operator; create table ${table} (id int primary key, title text); commit;
       insert into ${table} values (1, 'first')`,
  );
  // Until Kafka has made their topics.
  await delay();
  const alone = await delay();
  const fields = [{ name: "title", type: "string" }];
  await declareMore(Object.fromEntries(notes.map((name) => [name, { documents: `sale.${name}`, fields }])));
  await eventually(() => launch(["search"]), { timeout: 600, interval: 3 });
  const together = await delay();

  const { namespace, name } = await activeWorker(sql);
  const start = performance.now();
  await kubectl(["delete", "pod", "--namespace", namespace, name]);
  await forNotes((table) => `update ${table} set title = 'last'`);
  await ask("notes", count, "last");
  return [
    timesAsLong("search: commit to searchable, median, 50 collections vs. one", together, 2, alone),
    seconds("search: takeover of 50 collections", (performance.now() - start) / 1000, 15),
  ];
}

/** The shop of docs/search.md: delay of changes, speed and memory of a rebuild, and the cost of many collections. */
export async function search(): Promise<Measurement[]> {
  await configure("typesense.resources.limits.memory", "4Gi");
  await declareShop();
  try {
    await runExample();
    await sql("insert into public.categories select n, 'category ' || n from generate_series(2, 200) n");
    await sql("update sale.products set category_id = 2");
    await grow(2, sizes.small);
    const small = await rebuild();
    // Until the JVMs have compiled their code.
    await ask("delays", "20");
    const steady = latency("steady", await ask("delays", "30"));

    await grow(sizes.small + 1, sizes.large);
    // PostgreSQL's replica and Debezium read what has been written.
    await eventually(
      async () =>
        (await sql(
          "select max(pg_current_wal_lsn() - coalesce(confirmed_flush_lsn, restart_lsn)) < 1e7 from pg_replication_slots",
        )) === "t",
      { timeout: 600 },
    );
    const large = await rebuild();
    const compared = await secondsOf("compare");
    const plain = await ask<{ seconds: number; documents: number }>("import");

    await sql("update public.categories set name = 'renamed' where id = 1");
    const beside = latency(`beside a category of ${sizes.category}`, await ask("delays", "15"));
    await eventually(async () => (await ask<number>("count", "category:=renamed")) === sizes.category, {
      timeout: 600,
    });
    return [
      steady,
      beside,
      throughput(
        "search: rebuild vs. plain import",
        sizes.large / large.seconds,
        0.7,
        plain.documents / plain.seconds,
        "documents/s",
      ),
      {
        name: `search: worker's memory, rebuild of ${sizes.large} vs. ${sizes.small} rows`,
        measured: `${large.memory.toFixed(0)} MiB`,
        limit: `1.5 x ${small.memory.toFixed(0)} MiB`,
        ratio: large.memory / small.memory / 1.5,
      },
      timesAsLong("search: comparison vs. rebuild", compared, 3, large.seconds),
      noneOf("search: rows without a document", sizes.large - plain.documents, sizes.large),
      ...(await fifty()),
    ];
  } finally {
    await removeShop(sql);
    await forNotes((table) => `drop table if exists ${table}`);
  }
}
