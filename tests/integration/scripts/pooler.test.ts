/** A real PgBouncer between clients and the primary. */
import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { readFiles } from "../../../components/kubernetes/config-files.ts";
import { poolerSpec } from "../../../components/postgresql/cloudnative-pg/pooler.ts";
import { iniFile } from "../../../components/postgresql/statefulset/pooler/pods.ts";
import type { Settings } from "../../../components/settings/index.ts";
import { rolePools } from "../../../components/settings/pooled-connections.ts";
import { postgresqlTransport } from "../../../components/postgresql/transport.ts";
import { pgbouncer } from "../../../tools/local/images/postgresql.ts";
import { stackSettings } from "../../../tools/pages/given-settings.ts";
import { eventually } from "../../e2e/support/eventually.ts";
import { settingsWith } from "../../unit/program/preflight.ts";
import { Container } from "./container.ts";
import { application, database, reconciledPrimary } from "./reconciled.ts";

const { pair, primary, apply } = reconciledPrimary(25500);
const port = 25502;
const folder = path.resolve(import.meta.dirname, "../../../components/postgresql/statefulset/pooler");
const files = readFiles(folder, readdirSync(folder));
const postgresql = { read: ["sale"] };
const soon = <Result>(condition: () => Promise<Result>) => eventually(condition, { interval: 0.2 });
let pod: Container;

async function connect(user: string, name = database, password = `${user}-first`): Promise<pg.Client> {
  const client = new pg.Client({ host: "127.0.0.1", port, database: name, user, password, query_timeout: 60_000 });
  // Connections end with the pod.
  await client.on("error", () => undefined).connect();
  return client;
}

function mountPasswords(suffix: string): void {
  for (const [role, username] of Object.entries({ superuser: "postgres", app: application }))
    pod.mount(`credentials/${role}`, { username, password: `${username}-${suffix}` });
}

async function start(ini: string): Promise<void> {
  const local = ini
    .replaceAll(/host=\S+ port=\d+/g, `host=127.0.0.1 port=${primary.port}`)
    .replaceAll("/run/pgbouncer", "/tmp");
  pod.mount("config", { ...files, "pgbouncer.ini": `${local}\nlisten_addr = 127.0.0.1\nlisten_port = ${port}\n` });
  mountPasswords("first");
  const env = { CREDENTIALS: "/tmp/credentials", USERLIST: "/tmp/userlist.txt" };
  await pod.run(["sh", "/tmp/config/write-userlist.sh"], env);
  pod.start(["sh", "/tmp/config/start.sh", "pgbouncer", "/tmp/config/pgbouncer.ini"], env);
  await soon(() => connect(application));
}

const onStatefulSets = (settings: Settings) =>
  iniFile(files["pgbouncer.ini"] ?? "", settings.pgbouncer, undefined, rolePools(settings));

/** As the operator writes it, but for the login with which it looks up roles. */
function onOperator(settings: Settings, poolMode: "transaction" | "session"): string {
  const unused = { name: "", cluster: "", image: "", scripts: "", login: "", pool: settings.nodePools.stateful };
  const { parameters } = poolerSpec({
    ...unused,
    poolMode,
    transport: postgresqlTransport(undefined),
    settings: settings.pgbouncer,
    rolePools: rolePools(settings),
  }).pgbouncer;
  return [
    `[databases]\n* = host=primary port=5432\n[pgbouncer]\npool_mode = ${poolMode}`,
    ...(onStatefulSets(settings).match(/^(auth_|admin_users).*/gm) ?? []),
    ...Object.entries(parameters).map((entry) => entry.join(" = ")),
  ].join("\n");
}

/** Opens more transactions than any pool has connections, and waits until so many have begun. */
async function crowd(user: string, name: string, served: number, password?: string): Promise<void> {
  const clients = await Promise.all(Array.from({ length: 26 }, () => connect(user, name, password)));
  let begun = 0;
  for (const client of clients)
    client.query("begin").then(
      () => begun++,
      () => undefined,
    );
  // A pool is at its largest when its clients have waited for longer than reserve_pool_timeout.
  const admin = await connect("postgres", "pgbouncer");
  await soon(async () => {
    const { rows } = await admin.query<{ user: string; maxwait: number }>("show pools");
    return rows.some((pool) => pool.user === user && pool.maxwait > 6) && begun >= served;
  });
  expect(begun).toBe(served);
}

beforeEach(async () => void (pod = await Container.of(pgbouncer)));
afterEach(() => pod.remove());

describe("the application gets connections beside", () => {
  const small = { maxDatabaseConnections: 25, idleTransactionTimeout: 0 };

  test.each([
    [database, 10, 5],
    [`${database}_session`, 4, 2],
  ])("two busy clients of %s on StatefulSets", async (name, each, left) => {
    const clients = { reports: { postgresql }, mail: { postgresql } };
    apply({ clients });
    await start(onStatefulSets(settingsWith({ clients, pgbouncer: small, postgresql: { maxConnections: 55 } })));
    await Promise.all(Object.keys(clients).map((user) => crowd(user, name, each, `${user}-1`)));
    await crowd(application, name, left);
  });

  test.each([
    ["transaction", 20, 5],
    ["session", 8, 2],
  ] as const)("a busy client in production's %s mode", async (mode, served, left) => {
    const [given, clients] = [stackSettings("production"), { reports: { postgresql } }];
    apply({ clients });
    await start(
      onOperator(settingsWith({ ...given, clients, pgbouncer: { ...(given["pgbouncer"] as object), ...small } }), mode),
    );
    await crowd("reports", database, served, "reports-1");
    await crowd(application, database, left);
  });

  test("a client that opens ever more on StatefulSets", async () => {
    const clients = { reports: { postgresql } };
    apply({ clients });
    await start(onStatefulSets(settingsWith({ clients, pgbouncer: { maxClientConnections: 10 } })));
    const open = () => connect("reports", database, "reports-1");
    for (let count = 0; count < 8; count++) await open();
    await expect(open()).rejects.toThrow("max_user_client_connections");
    await connect(application);
  });

  test("idle clients on StatefulSets: its whole pool. They reach no other database", async () => {
    const clients = { reports: { postgresql }, mail: { postgresql } };
    apply({ clients });
    await start(onStatefulSets(settingsWith({ clients, pgbouncer: small })));
    await crowd(application, database, 25);
    await expect(connect("reports", "template1", "reports-1")).rejects.toThrow("a client may log in only to");
  });
});

test("a primary and a pooler that no update restarts follow their Secrets", async () => {
  await start(onStatefulSets(settingsWith()));
  expect(primary.script("alive.sh")).toEqual({ code: 0, output: "" });
  pair.setPasswords("it's-next");
  mountPasswords("it's-next");
  expect(primary.script("alive.sh")).toEqual({ code: 0, output: "" });
  for (const user of [application, "postgres"]) {
    await soon(async () => (await connect(user, `${database}_session`, `${user}-it's-next`)).query("select"));
    await expect(connect(user)).rejects.toThrow("authentication failed");
  }
  const recorded = primary.sql("select query from public.pg_stat_statements");
  expect(readFileSync(path.join(primary.data, "log/server.log"), "utf8") + recorded).not.toContain("s-next");
});
