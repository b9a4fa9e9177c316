/** docs/develop.md, with a service on the tests' own machine. Each test continues with the data of the one before. */
import { spawn, type ChildProcess } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import pg from "pg";
import { runExamples } from "../integration/develop/examples.ts";
import { succeed } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { blocksOf } from "../support/page.ts";
import { postgresqlOptions, startForwarder, type Forwarder } from "./support/forwarder.ts";
import { deletePod, kubectl } from "./support/kubernetes.ts";
import { launch, tryLaunch } from "./support/launcher.ts";
import { pageShell } from "./support/page-shell.ts";
import { poolers } from "./support/postgresql.ts";
import { paste, runbookBlock } from "./support/runbook.ts";
import { session } from "./support/session.ts";
import { configure, pulumi } from "./support/stack.ts";

const page = "docs/develop.md";
const patience = { timeout: 180 };
let shared: Forwarder;
let client: Forwarder;
let follower: ChildProcess | undefined;
const followed: string[] = [];

const service = (...args: string[]) => [
  `--env-file=${shared.file}`,
  join(__dirname, "support/host-service.mjs"),
  ...args,
];
const read = async () => JSON.parse(await succeed(process.execPath, service("read"))) as object;
const named = (label: string, count: number) => Array.from({ length: count }, (_, index) => `${label}-${index}`).sort();
const reset = (input = "", ...args: string[]) => tryLaunch(["reset", ...args], { input, timeout: 600 });
const kafka = (...args: string[]) => launch(["connect", "kafka", "--", ...args]);
const isHealthy = async () => expect(await tryLaunch(["status"])).toMatchObject({ code: 0 });

async function query(statement: string, { env } = shared, options: pg.ClientConfig = {}): Promise<unknown[]> {
  const connection = new pg.Client({ ...postgresqlOptions(env), ...options });
  await connection.connect();
  return (await connection.query(statement).finally(() => connection.end())).rows as unknown[];
}

/** Runs the page's function. */
async function waitForEvents(): Promise<void> {
  const [module] = blocksOf(page, "Wait for events", "js wait-for-events.mjs");
  const program = `import pg from "pg"; ${module}
    await waitForEvents(new pg.Pool(JSON.parse(process.env.OPTIONS))); process.exit();`;
  const env = { OPTIONS: JSON.stringify(postgresqlOptions(shared.env)) };
  await succeed(process.execPath, ["--input-type=module", "--eval", program], { cwd: session().checkout, env });
}

async function seed(label: string, count: number): Promise<void> {
  await succeed(process.execPath, service("seed", label, String(count)));
  await query("create table notes as select 1", client);
  await waitForEvents();
  const names = named(label, count);
  const expected = { rows: names, latest: names, keys: names, documents: names, aliases: ["customers", "own-alias"] };
  await eventually(
    async () => expect(await read()).toEqual({ ...expected, events: names.map((name) => `c ${name}`) }),
    patience,
  );
}

beforeAll(async () => {
  shared = await startForwarder();
  client = await startForwarder("--client", "reports", "--first-port", "22000");
});
afterAll(async () => {
  follower?.kill();
  await Promise.all([shared.stop(), client.stop()]);
  expect(existsSync(shared.file)).toBe(false);
});

test("the forwarder names its cluster, and keeps each login in a private file that Git ignores", async () => {
  expect(shared.output).toContain(`the stack local in the context ${session().cluster.context}`);
  expect(shared.output).not.toContain(shared.env["APP_ENV_POSTGRES_PASSWORD"]);
  expect(statSync(shared.file).mode & 0o777).toBe(0o600);
  await succeed("git", ["check-ignore", shared.file], { cwd: session().checkout });
  expect(await query("select current_user, current_database()", client)).toEqual([
    { current_user: "reports", current_database: "reports" },
  ]);
  expect(await tryLaunch(["connect", "--port-forward"])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--first-port") as unknown,
  });
});

test("a service on the host writes to all stores", async () => {
  await seed("old", 30);
  const started = spawn(process.execPath, service("follow"), { stdio: ["ignore", "pipe", "inherit"] });
  createInterface({ input: started.stdout }).on("line", (line) => followed.push(line));
  follower = started;
  await eventually(() => expect(followed).toHaveLength(30));
  expect(await launch(["connect", "redis", "--", "dbsize"])).toBe("30\n");
});

test("all examples of docs/clients.md run on the host", async () => {
  const { printed, expected } = await runExamples(shared.env, /./);
  expect(printed).toEqual(expected);
});

test("the runbook's slow queries are only those of the applications", async () => {
  const listed = await paste(runbookBlock("Queries are slow or hang", "Staging").replace("limit 10", ""));
  const logins = new Set(listed.match(/^ \w+ +\| \w+(?= +\| +\d)/gm)?.map((line) => line.replaceAll(" ", "")));
  expect([...logins].sort()).toEqual(["nx_seller_core|nx_seller_operator", "reports|reports"]);
});

test("a reset shows what it would delete, and deletes nothing without the context's name", async () => {
  const before = await read();
  const refused = await reset("yes\n");
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining("nothing was deleted") as unknown });
  for (const text of ["sale (1)", "database reports", "nx.latest", "own (0)"]) expect(refused.stdout).toContain(text);
  expect(await reset("", "--confirm", "another")).toMatchObject({ code: 1 });
  expect(await read()).toEqual(before);
});

test("a reset empties every store and leaves a healthy layer, on which seeds and a running consumer agree", async () => {
  const settings = () => kafka("kafka-configs.sh", "--describe", "--topic", "nx.latest");
  const before = await settings();
  expect(await reset(`${session().cluster.context}\n`)).toMatchObject({ code: 0, stderr: "" });
  expect(await read()).toEqual({ rows: [], events: [], latest: [], keys: [], documents: [], aliases: ["customers"] });
  expect(await query("select from pg_tables where schemaname = 'public'", client)).toEqual([]);
  expect(await settings()).toBe(before);
  await isHealthy();

  await seed("new", 20);
  expect(followed[30]).toBe("t");
  await eventually(() =>
    expect(
      followed
        .slice(30)
        .filter((line) => line !== "t")
        .sort(),
    ).toEqual(named("c new", 20)),
  );
  await eventually(isHealthy, patience);
});

test("after the page's cut, no topic has the erased customer, and the consumer goes on", async () => {
  await query(
    "insert into sale.customers (name) values ('erasable'); delete from sale.customers where name = 'erasable'",
  );
  await waitForEvents();
  const search = () =>
    kafka(
      "kafka-console-consumer.sh",
      "--include",
      "nx_seller_core[.]sale.*",
      "--from-beginning",
      "--timeout-ms",
      "15000",
    );
  expect(await search()).toContain("erasable");
  const [send = "", cut = ""] = blocksOf(page, "Cut a topic", "sh");
  const type = pageShell("");
  await type(send);
  await eventually(() => expect(followed.filter((line) => line.startsWith("r "))).toHaveLength(20), patience);
  await type(cut);

  expect(await search()).not.toContain("erasable");
  expect(await read()).toMatchObject({ events: named("r new", 20) });
  await query("insert into sale.customers (name) values ('later')");
  await eventually(() => expect(followed.at(-1)).toBe("c later"));
  expect(await kafka("kafka-configs.sh", "--describe", "--all", "--topic", "nx_seller_core.sale.customers")).toContain(
    " segment.ms=86400000 ",
  );
});

test("the page's statements copy and drop a test database that has been used", async () => {
  const [end = "", copy = ""] = blocksOf(page, "Test databases", "sql")
    .join("")
    .split(/(?<=commit;)\n/);
  const recipe = [end, ...copy.trim().split("\n")];
  await query("create database test_template");
  await query("create table fixtures as select 1 as id", shared, { database: "test_template" });
  // The second round drops the copy that the first one has used.
  for (let round = 0; round < 2; round++) {
    for (const statement of recipe) await query(statement);
    expect(await query("delete from fixtures returning id", shared, { database: "test_1" })).toEqual([{ id: 1 }]);
  }
  for (const name of ["test_1", "test_template"]) await query(`drop database ${name} with (force)`);
});

test("the port stays when the pooler's pod is replaced", async () => {
  for (const { metadata } of await poolers()) await deletePod({ namespace: "nx-persistent", name: metadata.name });
  await kubectl(["rollout", "status", "--namespace=nx-persistent", "deployment/nx-pgbouncer"]);
  await eventually(async () => expect(await query("select 1 as one")).toEqual([{ one: 1 }]));
});

test("a layer that is deployed without cluster.disposable is not reset", async () => {
  await configure("cluster.disposable", "false");
  await pulumi("up", "--yes", "--skip-preview");
  const refused = await reset("", "--confirm", session().cluster.context);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining("cluster.disposable") as unknown });
  expect(await query("select from sale.customers")).toHaveLength(21);
});
