/** The logins of later generations, directly and through the poolers of both implementations. */
import { describe, expect, test } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { poolerSettings } from "../../../components/settings/pooled-connections.ts";
import { furtherLogins } from "../../../components/stores/postgresql/reconcile/generations.ts";
import { scramVerifier } from "../../../components/stores/postgresql/reconcile/verifier.ts";
import { cloudNativePgPooler } from "../../../tools/local/images/cloudnative-pg.ts";
import { pgbouncer } from "../../../tools/local/images/postgresql.ts";
import { sqlFile } from "../../../tools/launcher/move/server.ts";
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { settingsWith } from "../../support/preflight.ts";
import { scripts } from "../../support/servers/server.ts";
import { Container } from "./container.ts";
import { onOperator, onStatefulSets, startPooler } from "./pooler-config.ts";
import { application, database, firstPassword, reconciledPrimary } from "./reconciled.ts";

const { primary, reconcile, as } = reconciledPrimary(26360);
const poolerPort = 26362;
const secret = path.join(primary.environment["CREDENTIALS"] ?? "", "generations");
const both = { reports: { postgresql: { read: ["sale"] } }, keycloak: { postgresql: { database: "identity" } } };
const done = { code: 0, output: "" };
const [first, second] = [`${application}.a`, `${application}.b`];
const passwords = new Map<string, string>();

/** Mounts the Secret of these generations, and returns the settings. */
function mount(generations: string, clients: object, revoked: readonly string[] = []) {
  const given = { clients, rotation: { generations }, postgresql: { maxConnections: 200 } };
  const logins = furtherLogins(settingsWith(given)).map(({ name, role, passwordVersion }) => {
    passwords.set(name, `${name}-${passwordVersion}`);
    return [name, { role, verifier: scramVerifier(`${name}-${passwordVersion}`) }];
  });
  for (const role of revoked) logins.push([role, { role, verifier: scramVerifier(firstPassword(role)) }]);
  mkdirSync(secret, { recursive: true });
  writeFileSync(path.join(secret, "logins"), JSON.stringify(Object.fromEntries(logins)));
  return given;
}

/** Runs the Jobs of an update, and returns the result of nx-postgresql-generations. */
function update(generations: string, clients: object = both) {
  const given = mount(generations, clients);
  const result = primary.job(path.join(scripts, "reconcile/generations.sql"));
  if (result.code === 0) expect(reconcile(given).code).toBe(0);
  return result;
}

const ask = (user: string, statement: string) => as(user, statement, passwords.get(user));

async function connect(user: string, name = database, port = primary.port): Promise<pg.Client> {
  const client = new pg.Client({ host: "127.0.0.1", port, database: name, user, password: passwords.get(user) });
  await client.on("error", () => undefined).connect();
  return client;
}

test("a further login of the application acts as its role, with its settings", () => {
  expect(as(application, `alter role ${application} set search_path = sale, "my schema"`)).toBe("");
  expect(update("1,2")).toEqual(done);
  expect(ask(first, "select session_user, current_user")).toBe(`${first}|${application}`);
  expect(ask(first, "show search_path")).toBe('sale, "my schema"');
  expect(ask(first, "create schema later; create table later.made (); alter table orders add note text")).toBe("");
  expect(ask(first, "create database scratch")).toBe("");
  const owners = `select relowner::regrole from pg_class where relname = 'made'
    union select nspowner::regrole from pg_namespace where nspname = 'later'
    union select datdba::regrole from pg_database where datname = 'scratch'`;
  expect(ask(first, owners)).toBe(application);
  expect(as(application, "select 1")).toBe("1");
});

test("a further login of a client has its rights and databases, and no others", async () => {
  expect(ask("reports.a", "select id from sale.orders")).toBe("1");
  for (const statement of ["table payment.cards", "delete from sale.orders", `set role ${application}`])
    expect(ask("reports.a", `set role none; ${statement}`)).toContain("permission denied");
  await expect(connect("reports.a", "postgres")).rejects.toThrow("a client may log in only to");
  await expect(connect("keycloak.a")).rejects.toThrow("a client may log in only to");
  const owner = await connect("keycloak.a", "identity");
  await owner.query("create table realms ()");
  expect((await owner.query("select tableowner from pg_tables where tablename = 'realms'")).rows).toEqual([
    { tableowner: "keycloak" },
  ]);
  await owner.end();
});

test("two generations work side by side, and a revoked one never returns", () => {
  const ofSecond = passwords.get(first);
  for (const generations of ["2", "2,3"]) {
    expect(update(generations)).toEqual(done);
    expect(as(first, "select 1", ofSecond)).toBe("1");
  }
  const ofThird = passwords.get(second);
  for (const generations of ["3", "3,4"]) {
    expect(update(generations)).toEqual(done);
    expect(as(second, "select 1", ofThird)).toBe("1");
    expect(as(first, "select 1", ofSecond)).toContain("authentication failed");
  }
  expect(primary.run("grep", "-rc", "SCRAM-SHA-256\\$", `${primary.environment["PGDATA"]}/log`).output).toMatch(/:0$/m);
});

test("the manual's recipe for test databases ends the sessions of a further login", async () => {
  expect(ask(first, "create database test_template")).toBe("");
  const recipe = blocksOf("docs/develop.md", "Test databases", "sql").join("").split(/;\s/);
  const client = await connect(first);
  for (const used of ["test_template", "test_1"]) {
    const kept = await connect(first, used);
    for (const statement of recipe) await client.query(statement);
    await expect(kept.query("select 1")).rejects.toThrow();
  }
  await client.end();
  expect(ask(first, "select datdba::regrole from pg_database where datname = 'test_1'")).toBe(application);
});

test.each([application, "reports"])(
  "a password that %s.a has given its revoked role ends with the next step",
  (role) => {
    expect(ask(`${role}.a`, "alter role current_user password 'chosen'")).toBe("");
    expect(as(role, "select 1", "chosen")).toBe("1");
    mount("3,4", both, [role]);
    expect(primary.job(path.join(scripts, "reconcile/generations.sql"))).toEqual(done);
    expect(as(role, "select 1", "chosen")).toContain("authentication failed");
    expect(as(role, "select 1")).toBe("1");
  },
);

describe.each([
  ["StatefulSets", pgbouncer, onStatefulSets],
  ["CloudNativePG", cloudNativePgPooler, (given: ReturnType<typeof settingsWith>) => onOperator(given, "transaction")],
])("the pooler of %s", (_, image, iniOf) => {
  test("keeps the role after its reset, and gives both logins together the connections of one", async () => {
    const settings = settingsWith({
      rotation: { generations: "3,4" },
      pgbouncer: { defaultPoolSize: 2, reservePoolSize: 0, minPoolSize: 0 },
      images: { pgbouncer: image.reference, cloudNativePgPooler: image.reference },
    });
    expect(poolerSettings(settings).maxDatabaseConnections).toBe(2);
    const pod = await Container.of(image);
    try {
      await startPooler(pod, iniOf(settings), { pooler: poolerPort, primary: primary.port });
      const logins = [first, first, first, second, second, second];
      const clients: pg.Client[] = [];
      for (const login of logins) clients.push(await eventually(() => connect(login, database, poolerPort)));
      // PostgreSQL ends a connection a moment after the pooler has closed it, so the pooler's own list counts.
      const console = new pg.Client({
        ...{ host: "127.0.0.1", port: poolerPort, database: "pgbouncer" },
        ...{ user: "postgres", password: "postgres-first" },
      });
      await console.on("error", () => undefined).connect();
      const seen = clients.map(async (client) => {
        const roles = [];
        for (let round = 0; round < 3; round++)
          roles.push((await client.query<{ role: string }>("select current_user as role")).rows[0]?.role);
        return roles;
      });
      expect(new Set((await Promise.all(seen)).flat())).toEqual(new Set([application]));
      const { rows } = await console.query<{ database: string }>("show servers");
      expect(rows.filter((server) => server.database === database).length).toBeLessThanOrEqual(2);
    } finally {
      await pod.remove();
    }
  });
});

test.each([
  [first, "failure"],
  [second, "failure"],
  ["reports.a", "warning"],
])("a long wait in the pool of %s is a %s for status", (user, level) => {
  const client = (state: string, time: string) =>
    Object.entries({ user, database, state, request_time: `2027-01-08 ${time} UTC`, link: "" }).flat();
  const input = `${[...client("waiting", "10:00:00"), "", ...client("active", "10:01:00")].join("\n")}\n`;
  const script = path.resolve(
    import.meta.dirname,
    "../../../components/stores/postgresql/problems/waiting-clients.awk",
  );
  expect(spawnSync("awk", ["-f", script], { input, encoding: "utf8" }).stdout).toMatch(new RegExp(`^${level}: `));
});

test("an update during the lockout of a move lets nobody in, and the end of the lockout lets all in", () => {
  const move = (file: "lock" | "unlock") => {
    const script = path.join(secret, `${file}.sql`);
    writeFileSync(script, `\\set writers '${JSON.stringify([application, first])}'\n${sqlFile(file)}`);
    expect(primary.job(script)).toMatchObject({ code: 0 });
  };
  move("lock");
  expect(update("3,4")).toEqual(done);
  for (const login of [first, second]) expect(ask(login, "select 1")).toContain("not permitted to log in");
  move("unlock");
  for (const login of [first, second]) expect(ask(login, "select current_user")).toBe(application);
});

test("a client's further logins lose their sessions with a database, and go with the client", async () => {
  const [removed, owner] = [await connect("reports.a"), await connect("keycloak.b", "identity")];
  const staying = await connect(first);
  expect(update("3,4", { keycloak: { postgresql: { read: ["sale"] } } })).toEqual(done);
  for (const client of [removed, owner]) await expect(client.query("select 1")).rejects.toThrow();
  await staying.query("select 1");
  await staying.end();
  expect(primary.sql("select count(*) from pg_roles where rolname like 'reports%'")).toBe("0");
  expect(ask("keycloak.b", "select id from sale.orders")).toBe("1");
});

test("the manual's command for a leak ends a session that has survived its revocation", async () => {
  const client = await connect(second);
  expect(update("4", {})).toEqual(done);
  await client.query("select 1");
  const [, command = ""] = /--command='(.*)'/.exec(blocksOf("docs/operations.md", "After a leak", "sh").join("")) ?? [];
  expect(primary.sql(command)).toMatch(/^t(\nt)*$/);
  await eventually(() => expect(client.query("select 1")).rejects.toThrow(), { interval: 0.1 });
});

test("a dump of the roles restores the further logins, as in a move or a major upgrade", () => {
  const { output } = primary.run("pg_dumpall", "--roles-only", "--username=postgres");
  const own = output.split("\n").filter((line) => /^[A-Z]/.test(line) && line.includes(`"${first}"`));
  primary.sql(`drop role "${first}"`);
  primary.sql(own.join("\n"));
  expect(ask(first, "select current_user")).toBe(application);
  expect(update("4", {})).toEqual(done);
});

test("a client whose role had to wait gets its further logins when the failed Job runs again", () => {
  const given = mount("4", { waiting: { postgresql: { read: ["sale"] } } });
  as(application, "grant create on schema sale to public");
  expect(reconcile(given).output).toContain("every role may create objects in schema sale");
  as(application, "revoke create on schema sale from public");
  expect(reconcile(given).code).toBe(0);
  expect(ask("waiting.a", "select id from sale.orders")).toBe("1");
});

test("a role of the same name that a person has made is refused, and stays as it is", () => {
  expect(update("4", { reports: both.reports })).toEqual(done);
  primary.sql('drop role "reports.a"; create role "reports.a"');
  expect(update("3,4")).toMatchObject({ code: 3, output: expect.stringContaining('a role named "reports.a" exists') });
  expect(primary.sql("select rolcanlogin from pg_roles where rolname = 'reports.a'")).toBe("f");
});
