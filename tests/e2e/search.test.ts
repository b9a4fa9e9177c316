import { succeed } from "../support/command.ts";
import { debezium, loseSlot } from "./support/cdc.ts";
import { eventually } from "../support/eventually.ts";
import { follow, isReady, kubectl, list, type Named, type Pod, readyPod } from "./support/kubernetes.ts";
import { launch, tryLaunch } from "./support/launcher.ts";
import { commandsOf } from "../support/page.ts";
import { primary, sql as sqlAt } from "./support/postgresql.ts";
import { containerProcess, killTree } from "./support/processes.ts";
import {
  activeWorker,
  declareShop,
  expire,
  isEqual,
  keepOn,
  logOf,
  patience,
  removeShop,
  runExample,
  target,
  typesense,
} from "./support/search.ts";
import { session } from "./support/session.ts";
import { configure, planned, pulumi } from "./support/stack.ts";

const sql = (statements: string) => sqlAt(primary, statements);
const node = { namespace: "nx-search", name: "nx-typesense-0" };
const broker = { namespace: "nx-broker", name: "nx-kafka-1" };

const kill = async (pod: Named, container: string) => killTree((await containerProcess(pod, container)).pid);

beforeAll(declareShop);
afterAll(async () => {
  await removeShop(sql);
  await sql("drop table if exists sale.brands");
  for (const line of commandsOf("docs/search.md", "Remove it", { "--context NAME": "--state e2e" })) {
    await succeed("sh", ["-c", line], { cwd: session().checkout });
  }
  expect(await sql("create table sale.later (); drop table sale.later; select to_regrole('search_user') is null")).toBe(
    "t",
  );
});

test("a declared collection waits for its migration, and a second preview shows no change", async () => {
  await eventually(async () => {
    expect(await tryLaunch(["search"])).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(
        /^search +failing +products: not built yet\n +the database has no table or view sale.product_documents/,
      ) as string,
    });
  }, patience);
  expect(await planned()).toEqual([]);
});

test("the example of docs/search.md finds its product while sale.product_tags has never had a row", async () => {
  const { printed, expected } = await runExample((text) =>
    text.replace(/^.*manager\.insert\("product_tags".*\n/m, "").replaceAll('["brass"]', "[]"),
  );
  expect(printed).toEqual(expected);
  await sql(`delete from sale.products; delete from public.categories;
             alter sequence sale.products_id_seq restart; alter sequence public.categories_id_seq restart`);
  await isEqual();
});

test("the example of docs/search.md prints what the page says, and `npm run status` has the collection", async () => {
  const { printed, expected } = await runExample();
  expect(printed).toEqual(expected);
  await isEqual();
  const { stdout } = await tryLaunch(["status"]);
  expect(stdout).toMatch(/^search +ready +products: 1 document, \d+\.\d s behind, heartbeat \d+ s ago$/m);
  expect(stdout).not.toMatch(/^object +differs/m);
  const [ask = "", logs = ""] = commandsOf("docs/on-call.md", "Search is behind");
  expect(await follow(ask)).toMatch(/^ready +products: 1 document/);
  expect(await follow(logs)).toContain("products is now products_nx_");
});

test("while a broker, the capture, the primary, Typesense and the worker are killed, only Typesense's absence fails searches", async () => {
  const collection = await target();
  const [changes, searches] = [keepOn("change"), keepOn("search")];
  await changes.goesOn();
  await kill(broker, "kafka");
  await changes.goesOn();
  await kill({ namespace: "nx-search", name: (await debezium()).metadata.name }, "debezium");
  await changes.goesOn();
  await kill(primary, "postgresql");
  await changes.goesOn();
  await eventually(async () => isReady(await debezium()), patience);
  await changes.goesOn();

  const away = Date.now();
  await kill(node, "typesense");
  await eventually(() => searches.lines.some(({ failed }) => failed), patience);
  await searches.goesOn();
  const back = Date.now();
  await kill(await activeWorker(sql), "worker");
  await changes.goesOn();
  await Promise.all([changes.stop(), readyPod(broker)]);
  expect(await isEqual()).toBeGreaterThan(50);
  await searches.stop();
  expect(
    searches.lines.filter(({ error, failed = 0 }) => error !== undefined && (failed < away || failed > back)),
  ).toEqual([]);
  // Events alone have kept it right.
  expect(await target()).toBe(collection);
});

test("the other worker takes over from one that hangs, and that one stops when it wakes up", async () => {
  const first = await activeWorker(sql);
  const { pid } = await containerProcess(first, "worker");
  const changes = keepOn("change");
  await changes.goesOn();
  process.kill(pid, "SIGSTOP");
  try {
    await eventually(async () => (await activeWorker(sql)).name !== first.name);
    await changes.goesOn();
  } finally {
    process.kill(pid, "SIGCONT");
  }
  await changes.stop();
  await isEqual();
  expect(
    (await logOf(first))
      .trimEnd()
      .split("\n")
      .findLast((line) => /^(stopped|this worker)/.test(line)),
  ).toMatch(/^stopped: /);
});

test("a rebuild and going back fail no search, and keep synonyms", async () => {
  const former = await target();
  await typesense("PUT", "/collections/products/synonyms/light", { synonyms: ["lamp", "light"] });
  const [changes, searches] = [keepOn("change"), keepOn("search")];
  await changes.goesOn();
  expect(await launch(["search", "rebuild", "products"])).toMatch(/^ready +products: /m);
  expect(await target()).not.toBe(former);
  expect(await typesense("GET", "/collections/products/synonyms/light")).toMatchObject({ synonyms: ["lamp", "light"] });
  await changes.goesOn();
  await launch(["search", "back", "products"]);
  expect(await target()).toBe(former);
  await Promise.all([changes.stop(), searches.stop()]);
  await isEqual();
  expect(searches.lines.filter(({ found }) => !found)).toEqual([]);
  expect(await tryLaunch(["search", "rebuild", "product"])).toMatchObject({
    code: 2,
    stdout: 'No collection "product" is declared. Declared: products\n',
  });
});

test("a migration that adds a column, fills it and replaces the view commits under writes, and the status names its lock", async () => {
  const searches = keepOn("search");
  await sql(
    "insert into sale.products (id, title, price) values (1000, 'kite', 1); insert into sale.product_tags values (1000, 'paper')",
  );
  // It goes on when the test has seen the workers wait.
  const migration = sql(`set role nx_seller_operator; begin;
    alter table sale.products add column color text;
    update sale.products set color = 'red';
    do $$ begin while not exists (select from sale.product_tags where tag = 'seen') loop perform pg_sleep(0.2); end loop; end $$;
    create or replace view sale.product_documents as
      select p.id, p.title, p.price, c.name as category, array(select tag from sale.product_tags where product_id = p.id order by tag) as tags,
             coalesce(p.color, 'none') as color
        from sale.products p left join public.categories c on c.id = p.category_id where p.is_listed;
    commit`);
  const writes = eventually(async () => {
    await sql("update sale.product_tags set tag = tag || 'x' where product_id = 1000");
    expect((await tryLaunch(["search"])).stdout).toMatch(
      /waiting for a lock on sale.products, which process \d+ holds/,
    );
  }).finally(() => sql("update sale.product_tags set tag = 'seen' where product_id = 1000"));
  await Promise.all([migration, writes]);
  await isEqual();
  expect(await typesense("GET", "/collections/products/documents/1000")).toMatchObject({
    color: "red",
    tags: ["seen"],
  });
  await searches.stop();
  expect(searches.lines.filter(({ found }) => !found)).toEqual([]);
});

test("a truncate, and rows deleted while the slot was lost, leave no old document", async () => {
  await sql("truncate sale.product_tags");
  await isEqual();
  await loseSlot("delete from sale.products where id % 2 = 0");
  await isEqual();
  // The search can be right again before Debezium's next heartbeat has recorded the gap, which later tests must not find open.
  const isResent = "select exists (select from debezium.lost_slot) and not exists (select from debezium.request)";
  await eventually(async () => (await sql(isResent)) === "t", patience);
  await sql("delete from debezium.lost_slot");
});

test("events that have expired while no worker ran are made up for", async () => {
  const pods = (await list<Pod>("pods", node.namespace)).filter(({ metadata }) =>
    metadata.name.startsWith("nx-search-worker-"),
  );
  const workers = await Promise.all(
    pods.map(({ metadata: { name } }) => containerProcess({ ...node, name }, "worker")),
  );
  const before = await target();
  for (const { pid } of workers) process.kill(pid, "SIGSTOP");
  try {
    await expire("update sale.products set title = 'expired' where id = (select min(id) from sale.product_documents)");
  } finally {
    for (const { pid } of workers) process.kill(pid, "SIGKILL");
  }
  await isEqual();
  expect(await target()).not.toBe(before);
});

test("a Typesense that has lost its volume is filled again", async () => {
  const { metadata } = await readyPod(node);
  await kubectl(["exec", "--namespace", node.namespace, node.name, "--", "sh", "-c", "rm -r /data/*"]);
  await kubectl(["delete", "pod", "--namespace", node.namespace, node.name, "--grace-period=0", "--force"]);
  await readyPod(node, metadata.uid);
  expect(await isEqual()).toBeGreaterThan(20);
});

test("an update adds a table as a second collection and rotates the passwords; its refused row is named, and holds up nothing", async () => {
  const before = await target();
  await sql(`set role nx_seller_operator; create table sale.brands (id uuid primary key default gen_random_uuid(), title text);
             insert into sale.brands values ('00000000-0000-4000-8000-000000000001', null), (default, 'Lumi')`);
  const brands = { documents: "sale.brands", "fields[0].name": "title", "fields[0].type": "string" };
  for (const [key, value] of Object.entries(brands)) await configure(`search.collections.brands.${key}`, value);
  for (const user of [".search_user", '["nx.search-worker"]']) await configure(`search.passwordVersion${user}`, "2");
  await pulumi("up", "--yes", "--skip-preview");
  await eventually(async () => {
    const { code, stdout } = await tryLaunch(["search"]);
    expect(stdout).toMatch(
      /failing +brands: 1 document, .*\n +the row "0{8}-.*1" is refused: Field `title` .*\nsearch +ready +products: /,
    );
    expect(code).toBe(1);
  }, patience);
  await sql("update sale.brands set title = 'Oak' where title is null; update public.categories set name = 'last'");
  await isEqual();
  expect(await typesense("GET", "/collections/brands/documents/search?q=oak&query_by=title")).toMatchObject({
    found: 1,
  });
  expect(await target()).toBe(before);
});
