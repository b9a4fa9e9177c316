/** A real PgBouncer stops as in a pod, while node-pg runs transactions. The tests run side by side, because a stop takes long. */
import { afterAll, describe, expect, test } from "@jest/globals";
import { spawn, type ChildProcess } from "node:child_process";
import { text } from "node:stream/consumers";
import pg from "pg";
import { poolerDrain } from "../../../components/stores/postgresql/cloudnative-pg/pooler.ts";
import { cloudNativePgPooler } from "../../../tools/local/images/cloudnative-pg.ts";
import { pgbouncer } from "../../../tools/local/images/postgresql.ts";
import { sections } from "../../support/clients-page.ts";
import { eventually } from "../../support/eventually.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Container } from "./container.ts";
import { onOperator, onStatefulSets, startPooler } from "./pooler-config.ts";
import { application, database, reconciledPrimary } from "./reconciled.ts";

const pods: Container[] = [];
const programs: ChildProcess[] = [];
afterAll(async () => {
  for (const program of programs) program.kill();
  await Promise.all(pods.map((pod) => pod.remove()));
});
const { primary } = reconciledPrimary(25640);
let nextPort = 25642;
// All poolers share the primary's connections.
const settings = settingsWith({ pgbouncer: { defaultPoolSize: 4, minPoolSize: 0 } });
const soon = <Result>(condition: () => Promise<Result>) => eventually(condition, { interval: 0.2, timeout: 100 });

async function connect(port: number, user = application, name = database): Promise<pg.Client> {
  const client = new pg.Client({ host: "127.0.0.1", port, database: name, user, password: `${user}-first` });
  // Connections end with the pod.
  await client.on("error", () => undefined).connect();
  return client;
}

async function pooler(implementation: string) {
  const [port, isOperated] = [nextPort++, implementation === "CloudNativePG"];
  const pod = await Container.of(isOperated ? cloudNativePgPooler : pgbouncer);
  pods.push(pod);
  const ini = isOperated ? `${onOperator(settings, "transaction")}\nunix_socket_dir =` : onStatefulSets(settings);
  const server = await startPooler(pod, ini, { pooler: port, primary: primary.port });
  const admin = await soon(() => connect(port, "postgres", "pgbouncer"));
  const hook = isOperated
    ? poolerDrain.map((word) => word.replace("/scripts", "/tmp/config"))
    : ["sh", "/tmp/config/stop.sh", "/tmp/pgbouncer.pid"];
  const env: Record<string, string> = isOperated
    ? {
        PGHOST: "127.0.0.1",
        PGPORT: `${port}`,
        PGDATABASE: "pgbouncer",
        PGUSER: "postgres",
        PGPASSWORD: "postgres-first",
      }
    : { CREDENTIALS: "/tmp/credentials", USERLIST: "/tmp/userlist.txt", LISTEN_PORT: `${port}` };

  /** Returns how many seconds the stop took. */
  async function stop(): Promise<number> {
    const began = Date.now();
    expect(await pod.run(hook, env)).toMatchObject({ code: 0 });
    // The operator's instance manager turns the kubelet's signal into this one.
    await server.stop("SIGINT");
    return (Date.now() - began) / 1000;
  }
  const rows = async (command: string) => (await admin.query<Record<string, unknown>>(command)).rows;
  return { port, rows, stop };
}

const example = sections.flat().find(({ file }) => file === "node-pg.mjs")?.text ?? "";
/** The example without its last paragraph, which uses the pool once. */
const manualPool = example.slice(0, example.lastIndexOf("\n\n"));

/** Runs transactions without retries. A line of input names the port for new connections, as a Service would. */
const load = (rate: number) => `
  const [failed, started] = [[], []];
  async function transaction() {
    const client = await pool.connect();
    try {
      for (const statement of ["begin", "select 1", "commit"]) await client.query(statement);
    } finally {
      client.release();
    }
  }
  const timer = setInterval(() => started.push(transaction().catch(({ message }) => failed.push(message))), ${1000 / rate});
  for await (const port of process.stdin) pool.options.port = Number(port);
  clearInterval(timer);
  await Promise.all(started);
  await pool.end();
  console.log(JSON.stringify(failed));`;

/** Starts an application on one pooler, and returns when the Service leads to that pooler's successor. */
async function replaced(implementation: string, rate: number) {
  const [old, successor] = await Promise.all([pooler(implementation), pooler(implementation)]);
  const login = {
    HOST: "127.0.0.1",
    PORT: `${old.port}`,
    DATABASE: database,
    USERNAME: application,
    PASSWORD: `${application}-first`,
  };
  const env = Object.fromEntries(Object.entries(login).map(([name, value]) => [`APP_ENV_POSTGRES_${name}`, value]));
  const program = spawn(process.execPath, ["--input-type=module", "--eval", manualPool + load(rate)], { env });
  programs.push(program);
  const printed = Promise.all([text(program.stdout), text(program.stderr)]);
  await soon(async () =>
    (await old.rows("show stats")).some(
      (row) => Number(row["total_xact_count"]) > rate && row["database"] === database,
    ),
  );
  program.stdin.write(`${successor.port}\n`);
  const end = async () => {
    program.stdin.end();
    const [failed, logged] = await printed;
    return { failed: failed.trim(), logged };
  };
  return { old, end };
}

describe.each(["StatefulSets", "CloudNativePG"])("a stopping pooler on %s", (implementation) => {
  test.concurrent.each([20, 200])("fails none of %d transactions a second of the manual's pool", async (rate) => {
    const { old, end } = await replaced(implementation, rate);
    await old.stop();
    expect(await end()).toEqual({ failed: "[]", logged: "" });
  });

  test.concurrent("does not linger without clients", async () => {
    expect(await (await pooler(implementation)).stop()).toBeLessThan(20);
  });

  test.concurrent("closes a client that stays, also after a reload, but lets a transaction end", async () => {
    const { port, rows, stop } = await pooler(implementation);
    const [idle, busy] = await Promise.all([connect(port), connect(port)]);
    const closed = new Promise<Error>((resolve) => idle.once("error", resolve));
    await busy.query("begin");
    const stopped = stop();
    const committed = busy.query("select pg_sleep(55)").then(() => busy.query("commit"));
    expect((await closed).message).toBe("client_idle_timeout");
    await rows("reload");
    expect(await committed).toMatchObject({ command: "COMMIT" });
    expect(await stopped).toBeLessThan(75);
  });
});

test.concurrent("a stopping pooler keeps its clients through the longest pause, and accepts RESUME", async () => {
  const { old, end } = await replaced("CloudNativePG", 20);
  const [late, waiting] = await Promise.all([connect(old.port), connect(old.port)]);
  await old.rows("pause");
  // The pool's transactions usually wait too, but all of them may already have moved to the successor.
  const answered = waiting.query("select").then(() => waiting.end());
  const stopped = old.stop();
  await soon(async () => (await old.rows("show pools")).some((pool) => Number(pool["maxwait"]) >= 50));
  await old.rows("resume");
  await answered;
  // This client was idle for longer than a stop usually waits.
  await late.query("select");
  await late.end();
  expect(await stopped).toBeLessThan(120);
  expect(await end()).toEqual({ failed: "[]", logged: "" });
});

test.concurrent("a session on StatefulSets can end its work, and does not keep the pooler open", async () => {
  const { port, stop } = await pooler("StatefulSets");
  const session = await connect(port, application, `${database}_session`);
  await session.query("select");
  const stopped = stop();
  await soon(() => expect(connect(port, "postgres", "pgbouncer")).rejects.toThrow("ECONNREFUSED"));
  await session.query("select");
  await session.end();
  expect(await stopped).toBeLessThan(30);
});
