/** The workers beside migrations, slow views, large rows and many collections. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { fields, RunningSearch, soon } from "./running.ts";

const search = new RunningSearch(1);
const sql = (statements: string) => search.app.query(statements);
const has = (alias: string, documents: Record<string, object>) =>
  soon(async () => expect(await search.documents(alias)).toMatchObject(documents));
const titles = fields({ title: "string" });
const table = (name: string) =>
  `create table sale.${name} (id int primary key, title text); insert into sale.${name} values (1, 'first');`;

beforeAll(() => search.start());
afterAll(() => search.remove());

test("a migration commits while its collections wait and say for what, and others are built and follow", async () => {
  const view = (more: string) =>
    `create or replace view sale.toy_documents as select t.*, g.title as tag ${more} from (select id, title from sale.toys) t join sale.tags g using (id)`;
  const toys = { documents: "sale.toy_documents", fields: titles, changes: { "sale.toys": "id", "sale.tags": "id" } };
  // More than there are connections.
  const waiting = { toys, toys2: toys, toys3: toys, toys4: toys };
  await search.deploy(table("toys") + table("tags") + view(""), {
    ...waiting,
    tags: { documents: "sale.tags", fields: titles },
  });
  await search.ready();
  const migration = await search.database.connect();
  const { rows } = await migration.query<{ pid: number }>("select pg_backend_pid() as pid");
  await migration.query("begin; alter table sale.toys add color text");
  const wait = `waiting for a lock on sale.toys, which process ${rows[0]?.pid} holds`;
  const waits = (count: number) =>
    soon(async () => expect((await search.command("status")).split(wait)).toHaveLength(count + 1));
  const rebuilt = search.command("rebuild", "toys2");
  await waits(1);
  await sql("update sale.tags set title = 'second'");
  await waits(4);
  await has("tags", { 1: { title: "second" } });
  expect(await search.command("rebuild", "tags")).toMatch(/^ready +tags/m);
  await migration.query(`${view(", 'red' as color")}; commit`);
  for (const alias of Object.keys(waiting)) await has(alias, { 1: { tag: "second", color: "red" } });
  expect(await rebuilt).toMatch(/^ready +toys2/m);
  expect(search.log).not.toMatch(/failed|stopped/);
});

test("reads that do not end hold up neither another collection nor a migration", async () => {
  const slow = { documents: "sale.slow_documents", fields: titles, changes: { "sale.slow": "id" } };
  await search.deploy(
    `${table("slow")} ${table("quick")}
     create function sale.slowly(text) returns text language plpgsql as $$ begin perform pg_sleep(600) where $1 = 'slow'; return $1; end $$;
     create view sale.slow_documents as select id, sale.slowly(title) as title from sale.slow`,
    { slow, slow2: slow, slow3: slow, quick: { documents: "sale.quick", fields: titles } },
  );
  await search.ready();
  await sql("update sale.slow set title = 'slow'");
  const sleeping =
    "select count(*) from pg_stat_activity where wait_event = 'PgSleep' and query_start < now() - interval '2 s'";
  await soon(() => Number(search.database.pair.primary.sql(sleeping)) >= 2);
  await sql("update sale.quick set title = 'second'");
  await has("quick", { 1: { title: "second" } });
  await sql("alter table sale.slow add color text; update sale.slow set title = 'third'");
  await has("slow3", { 1: { title: "third" } });
  // No read has come to its timeout.
  expect(search.log).not.toMatch(/^slow\d?: /m);
});

test("rows of 510 kB after small ones are built, followed and compared in less than 256 MiB", async () => {
  await search.deploy(
    `create table sale.articles (id int primary key, title text, body text compression lz4);
     insert into sale.articles select n, 'first', case when n > 3200 then repeat(md5(n::text), 16000) end from generate_series(1, 3400) n`,
    { articles: { documents: "sale.articles", fields: titles } },
  );
  await search.ready();
  await sql("update sale.articles set title = 'second' where id between 3000 and 3220");
  await soon(async () =>
    expect(
      JSON.parse(await search.typesense("/collections/articles/documents/search?q=second&query_by=title&per_page=0")),
    ).toMatchObject({ found: 221, out_of: 3400 }),
  );
  await search.command("compare", "articles");
  expect(search.log).toContain(": 0 documents were repaired");
  expect(search.memory).toBeLessThan(256);
});

test("fifty collections follow over two connections to the broker", async () => {
  const names = Array.from({ length: 50 }, (_, n) => `notes${n}`);
  await search.deploy(
    names.map(table).join(""),
    Object.fromEntries(names.map((name) => [name, { documents: `sale.${name}`, fields: titles }])),
  );
  await search.ready();
  await sql(names.map((name) => `update sale.${name} set title = '${name}'`).join(";"));
  for (const name of names) await has(name, { 1: { title: name } });
  expect(search.kafka.sockets.filter(({ destroyed }) => !destroyed)).toHaveLength(2);
});
