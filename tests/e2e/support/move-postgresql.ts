/** docs/move-postgresql.md as it is printed, from a protected layer on StatefulSets with a client and a search collection. */
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { type ChangeEvent, type Running, start, startApplication } from "./cdc.ts";
import { startClients } from "./clients.ts";
import { copyEquals } from "./consumer-copy.ts";
import { list } from "./kubernetes.ts";
import { launch } from "./launcher.ts";
import { pageShell } from "./page-shell.ts";
import { hosts, type Login, publishedLogin, query, tryQuery } from "./postgresql.ts";
import { ApplicationPod } from "./application-pod.ts";
import { declareShop, isEqual, runExample, startShop } from "./search.ts";
import { configure, planned } from "./stack.ts";

export const step = (title: string): string[] => blocksOf("docs/move-postgresql.md", title, "sh");
const [functions = "", prepare = ""] = step("1. Prepare");
const paste = pageShell(functions);
const [unlock = "", goBack = ""] = step("Cancel the move");

const client = { namespace: "nx-backend", name: "move-client" };
const user = "nx_seller_operator";
const application = () => publishedLogin();
const auditor = () => publishedLogin("nx-client-auditor");
const byHand: Login = { host: hosts.pgbouncer, user: "Made by hand", password: "kept" };
const asApplication = async (statements: string) => query(client, await application(), statements);
const onPrimary = ["exec", "--stdin", "--namespace=nx-persistent", "service/nx-postgresql-primary", "--"];
const sql = async (statements: string) =>
  (
    await launch(
      ["kubectl", ...onPrimary, "psql", "-U", "postgres", "-d", "nx_seller_core", "-qAt", "-v", "ON_ERROR_STOP=1"],
      { input: statements },
    )
  ).trim();
const statusPasses = () => eventually(() => launch(["status"]), { timeout: 600, interval: 5 });
const rows = () => sql("select count(*), md5(string_agg(moved::text, ' ' order by id)) from public.moved");

const inOwnDatabase = async (statements: string) =>
  query(client, { ...(await auditor()), database: "audit" }, statements);

/** The identities of the other stores' pods, and of all volume claims. */
const uidsOf = async (kind: string, names: RegExp) =>
  (await list(kind)).filter(({ metadata }) => names.test(metadata.name)).map(({ metadata }) => metadata.uid);
const untouched = () => Promise.all([uidsOf("pods", /^nx-(redis|kafka|typesense)-\d+$/), uidsOf("pvc", /^data-/)]);

interface Move {
  /** The image of the new servers, and the ID of its user. */
  readonly servers: string;
  /** Makes the changes to the stack file that the page leaves to its reader, and returns the page's commands that choose the new servers. */
  readonly choose: () => string;
  /** The same commands with the former image, if the page has a way back. */
  readonly back?: string;
  /** The commands of the last step that apply. */
  readonly cleanUp: readonly string[];
  /** What `version()` and `cluster_name` of the new primary look like. */
  readonly server: RegExp;
}

/** The layer does not exist before the first test, and keeps the new servers after the last one. */
export function describeMove({ servers, choose, back, cleanUp, server }: Move): void {
  let rowsBefore: string;
  let auditorBefore: Login;
  let documents: number;
  let events: Running<ChangeEvent> | undefined;
  afterAll(() => events?.stop());

  test("a layer on StatefulSets has data, logins and a search collection", async () => {
    await configure("cluster.protect", "true");
    await configure("clients.auditor.postgresql.read[0]", "public");
    await configure("clients.auditor.postgresql.database", "audit");
    // With these pools, that database fits postgresql.maxConnections in both implementations.
    await configure("pgbouncer.maxDatabaseConnections", "10");
    await configure("pgbouncer.sessionPoolSize", "5");
    await configure("postgresql.parameters.lock_timeout", "45s");
    await declareShop();
    await runExample();
    await startClients(client);
    await asApplication(`create table public.moved (id serial primary key, note text);
      insert into public.moved (note) select 'row ' || n from generate_series(1, 1000) n;
      delete from public.moved where id % 10 = 0`);
    await sql(`create role "${byHand.user}" login password '${byHand.password}'; grant select on public.moved to "${byHand.user}";
      alter role ${user} set work_mem = '7MB'`);
    auditorBefore = await auditor();
    await inOwnDatabase("create table findings (id serial, note text); insert into findings (note) values ('before')");
    documents = await isEqual();
    await statusPasses();
  });

  test("step 1 restores the database in a temporary pod", async () => {
    const trial = step("Try the restore").join("").replace("postgres:18-alpine 70", servers);
    expect(await paste(prepare, trial)).toContain("The database can be restored.");
  });

  test("step 2 locks out the writers, and can be canceled", async () => {
    await paste(...step("2. Stop the writers"));
    for (const login of [await application(), auditorBefore, byHand])
      expect((await tryQuery(client, login, "select")).code).not.toBe(0);
    await paste(unlock);
    await eventually(() => asApplication("delete from public.moved where id = 1"));
    await paste(...step("2. Stop the writers"));
  });

  test("steps 3 and 4 remove the servers, and keep every volume and the other stores", async () => {
    const before = await untouched();
    rowsBefore = await rows();
    expect(rowsBefore).toMatch(/^899\|/);
    await paste(...step("3. Dump the database"), ...step("4. Remove the old servers"));
    expect(await uidsOf("statefulsets", /^nx-postgresql/)).toEqual([]);
    expect(await untouched()).toEqual(before);
  });

  async function restoreInto(chosen: string, expected: RegExp): Promise<void> {
    await paste(chosen, ...step("6. Deploy the new servers"));
    expect(await sql("select version(), current_setting('cluster_name')")).toMatch(expected);
    await expect(paste(unlock)).rejects.toThrow("do not have the data yet");
    await paste(...step("7. Restore the dump"));
    expect(await rows()).toBe(rowsBefore);
  }

  test("steps 5 to 7 restore the same content into new servers", () => restoreInto(choose(), server));

  if (back !== undefined) {
    test("the page leads back to the former version, and forward again", async () => {
      await paste(goBack);
      await restoreInto(back, /^PostgreSQL 17\./);
      await paste(goBack);
      await restoreInto(choose(), server);
    });
  }

  test("after steps 8 and 9, status passes and nothing is left to update", async () => {
    await paste(...step("8. Start Debezium"));
    await statusPasses();
    await paste(...cleanUp);
    expect(await planned()).toEqual([]);
  });

  test("every login has its rights and settings, and sequences continue", async () => {
    const settings = "select current_setting('work_mem'), current_setting('lock_timeout')";
    await eventually(async () => expect(await asApplication(settings)).toBe("7MB|45s"), { timeout: 120 });
    expect(await asApplication("insert into public.moved (note) values ('new') returning id")).toBe("1001");
    expect(await auditor()).toEqual(auditorBefore);
    for (const login of [auditorBefore, byHand]) {
      expect(await query(client, login, "select count(*) from public.moved")).toBe("900");
      expect((await tryQuery(client, login, "delete from public.moved")).stderr).toContain("permission denied");
    }
  });

  test("the client has its own database with its rows, and the application cannot enter it", async () => {
    expect(await inOwnDatabase("insert into findings (note) values ('after'); table findings")).toBe(
      "1|before\n2|after",
    );
    expect((await tryQuery(client, { ...(await application()), database: "audit" }, "select")).stderr).toContain(
      "permission denied",
    );
  });

  test("the removal and the restore refuse to run again", async () => {
    for (const title of ["4. Remove the old servers", "7. Restore the dump"])
      await expect(paste(...step(title))).rejects.toThrow("Nothing was changed");
    await paste("rm -r postgresql-dump");
  });

  test("a consumer's copy and the search collection follow the new database", async () => {
    await asApplication(`update public.moved set note = 'changed' where id = 2; delete from public.moved where id = 3;
      insert into sale.products (title, price) values ('after the move', 1)`);
    await startApplication();
    events = start("follow", "nx_seller_core.public.moved");
    await copyEquals(events, "public.moved", sql);
    // The shop's pod still has the application's former password.
    await new ApplicationPod("shop", "search.mjs").remove();
    await startShop();
    expect(await isEqual()).toBe(documents + 1);
  });
}
