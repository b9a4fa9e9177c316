/** docs/upgrade-postgresql.md as it is printed: a rehearsal, the upgrade of about 1 GB, and the way back, all after a rotation. */
import { nextCloudNativePgPostgresql as next } from "../../../tools/local/images/cloudnative-pg.ts";
import { withoutColumnVersions } from "../../support/column-versions.ts";
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { type ChangeEvent, type Running, start, startApplication } from "../support/cdc.ts";
import { startClients } from "../support/clients.ts";
import { copyEquals } from "../support/consumer-copy.ts";
import { addImages } from "../support/images.ts";
import { list } from "../support/kubernetes.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { pageShell } from "../support/page-shell.ts";
import { type Login, publishedLogin, query, tryQuery } from "../support/postgresql.ts";
import { backUp } from "../support/production/backup-jobs.ts";
import { archiveAll, backups, primaryOf, reportOn } from "../support/production/backups.ts";
import { drill } from "../support/production/bucket.ts";
import { clientImage, isWhole, sqlIn } from "../support/production/cluster.ts";
import { declareShop, isEqual, runExample } from "../support/search.ts";
import { configure, planned, pulumi, tryPulumi, unset } from "../support/stack.ts";

const step = (title: string) => blocksOf("docs/upgrade-postgresql.md", title, "sh");
const [variables = "", findings = ""] = step("Prepare");
const [move = ""] = step("3. Move the applications");
const [nameOfRehearsal = "", openSession = "", discard = ""] = step("Rehearse");
const paste = pageShell(variables.replace(/^image=.*/m, `image=${next.reference}`));
// The two updates are pasted separately, so that each has the whole time limit of a command.
const [create = "", finish = ""] = step("Create an upgraded copy");
const restore = create.replace(/ &&\n +pulumi up\n$/, "\n");
const upgrade = [`on "$copy" sh -e <<'END'\n${withoutColumnVersions}\nEND`, "pulumi up", finish];

const [original, rehearsal, copy] = ["nx-postgresql", "nx-postgresql-rehearsal", "nx-postgresql-v18"];
const client = { namespace: "nx-backend", name: "upgrade-client", image: clientImage };
const patience = { timeout: 600, interval: 5 };

let application: Login;
let auditor: Login;
let events: Running<ChangeEvent> | undefined;
let documents: number;
/** A moment when `public.notes` had 100 rows, and the large table none. */
let early: string;
let checksumsBefore: string;
let pausedAt: number;

const on = async (cluster: string, statements: string) => sqlIn(await primaryOf(cluster), statements);
const pooled = (statements: string) => query(client, application, statements);
const inOwnDatabase = (statements: string) => query(client, { ...auditor, database: "audit" }, statements);
const majorOf = (cluster: string) => on(cluster, "select current_setting('server_version_num')::int / 10000");
const servedMajor = () => pooled("select current_setting('server_version_num')::int / 10000");
const completedBackups = async (cluster: string) =>
  (await reportOn(cluster))?.backups.filter(({ state }) => state === "completed").length ?? 0;
const statusPasses = () => eventually(() => launch(["status"]), patience);
const podsOf = async (cluster: string) =>
  (await list("pods", "nx-persistent"))
    .filter(
      ({ metadata }) =>
        metadata.labels?.["cnpg.io/cluster"] === cluster && metadata.labels["cnpg.io/podRole"] === "instance",
    )
    .map(({ metadata }) => metadata.uid);

/** The number of rows and a checksum for each table of the application. */
const checksums = (cluster: string) =>
  paste(`on ${cluster} psql -d nx_seller_core -qAt -v ON_ERROR_STOP=1 <<'END'
    select format('select %L, count(*), sum(hashtextextended(t::text, 0)) from %s as t', oid::regclass, oid::regclass) from pg_class
     where relkind = 'r' and relnamespace::regnamespace::text !~ '^(pg_.*|information_schema|debezium|data_layer)$' order by oid::regclass::text \\gexec\nEND`);

async function consumerFollows(cluster: string): Promise<void> {
  events ??= start("follow", "nx_seller_core.public.notes");
  await copyEquals(events, "public.notes", (statements) => on(cluster, statements));
}

async function refusal(): Promise<string> {
  const { code, stdout, stderr } = await tryPulumi(["preview"]);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

beforeAll(async () => {
  await Promise.all([addImages(next), startClients(client), startApplication(), eventually(isWhole, { timeout: 180 })]);
  await configure("clients.auditor.postgresql.read[0]", "public");
  await configure("clients.auditor.postgresql.database", "audit");
  // With these pools, that database fits postgresql.maxConnections.
  await configure("pgbouncer.maxDatabaseConnections", "10");
  await configure("pgbouncer.sessionPoolSize", "5");
  await configure("postgresql.parameters.lock_timeout", "45s");
  await configure("postgresql.extensions[0]", "pg_trgm");
  // A scheduled drill would compete with the one of this test.
  await configure("postgresql.backup.drill", `0 ${(new Date().getUTCHours() + 12) % 24} * * *`);
  await declareShop();
  await runExample();
  [application, auditor] = [await publishedLogin(), await publishedLogin("nx-client-auditor")];
  await eventually(async () => (await completedBackups(original)) > 0, patience);
  await pooled(`create table public.notes (id serial primary key, note text);
    insert into public.notes (note) select 'row ' || n from generate_series(1, 100) n;
    create table sale.lines (price int, doubled int generated always as (price * 2) stored); insert into sale.lines values (1);
    create schema bulk; create table bulk.events (id int primary key, payload text)`);
  await inOwnDatabase("create table findings as select 'before' as note");
  early = await pooled(`select to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
  documents = await isEqual();
});
afterAll(() => events?.stop());

test("a new major version for the active cluster is refused, and the message names the page", async () => {
  await configure("images.cloudNativePgPostgresql", next.reference);
  const said = await refusal().finally(() =>
    configure("images.cloudNativePgPostgresql", next.reference.replace(/18$/, "17")),
  );
  expect(said).toContain("docs/upgrade-postgresql.md");
});

describe("a rehearsal", () => {
  let pods: string[];

  test("restores a copy with the old version, which cannot become active", async () => {
    pods = await podsOf(original);
    expect(await paste(findings)).toBe("");
    expect(await paste(nameOfRehearsal, restore)).toContain("again to upgrade it");
    expect([await majorOf(rehearsal), await on(rehearsal, "show archive_mode")]).toEqual(["17", "off"]);
    await configure("postgresql.active", rehearsal);
    expect(await refusal().finally(() => unset("postgresql.active"))).toContain("has not been upgraded yet");
  });

  test("upgrades it, while the applications write to the original cluster", async () => {
    await pooled("delete from public.notes where id = 1");
    expect(await paste(...upgrade)).toMatch(/^18\./m);
    expect([await on(rehearsal, "select count(*) from public.notes"), await servedMajor()]).toEqual(["100", "17"]);
  });

  test("lets its reader write with the application's rights", async () => {
    const statement = "update sale.lines set price = 5 returning current_user, doubled";
    expect(await paste(`${openSession.trimEnd()} -qAt -c '${statement}'`)).toContain("nx_seller_operator|10");
  });

  test("is refused by step 3, and by the program once a second attempt has set another time", async () => {
    await expect(paste(move)).rejects.toThrow("Nothing was changed");
    await configure(`postgresql.recovery.${rehearsal}.targetTime`, early);
    expect(await refusal()).toContain("exists already with the data of");
  });

  test("is deleted, and has restarted no server of the original cluster", async () => {
    await paste(discard);
    await eventually(async () => expect(await podsOf(rehearsal)).toEqual([]), patience);
    expect(await podsOf(original)).toEqual(pods);
  });
});

describe("the upgrade", () => {
  test("begins with about 1 GB and a new base backup", async () => {
    // The schema is not captured. Each batch waits for Debezium and the archive, so that no slot loses its WAL.
    for (let batch = 0; batch < 20; batch++) {
      await on(
        original,
        `insert into bulk.events select n, repeat(md5(n::text), 30) from generate_series(${batch * 50_000 + 1}, ${(batch + 1) * 50_000}) n`,
      );
      await archiveAll(await primaryOf(original));
      const behind =
        "select pg_current_wal_lsn() - confirmed_flush_lsn < 2e8 from pg_replication_slots where slot_name = 'nx_debezium'";
      await eventually(async () => (await on(original, behind)) === "t", patience);
    }
    expect(Number(await on(original, "select pg_database_size(current_database())"))).toBeGreaterThan(1e9);
    const before = await completedBackups(original);
    await paste(
      blocksOf("docs/backups.md", "On-demand backups", "sh")
        .join("")
        .replaceAll(/^kubectl create job .*\n/gm, ""),
    );
    await eventually(async () => (await completedBackups(original)) > before, patience);
    await statusPasses();
  });

  test("step 1 locks out the application and its client", async () => {
    await pooled("delete from public.notes where id = 2; update public.notes set note = 'last change' where id = 3");
    checksumsBefore = await checksums(original);
    expect(checksumsBefore).toMatch(/^bulk\.events\|1000000\|/m);
    pausedAt = Date.now();
    await paste(...step("1. Stop the writers"));
    for (const login of [application, auditor]) expect((await tryQuery(client, login, "select")).code).not.toBe(0);
  });

  test("step 2 restores the copy", async () => {
    await paste(...step("2. Create the copy"), restore);
    expect(await majorOf(copy)).toBe("17");
  });

  test("step 2 upgrades the copy", async () => {
    expect(await paste(...upgrade)).toMatch(/^18\./m);
  });

  test("step 3 moves the applications, and every table has its checksum", async () => {
    await paste(move);
    await eventually(async () => expect(await servedMajor()).toBe("18"), { timeout: 120 });
    process.stderr.write(`Applications were paused for ${Math.round((Date.now() - pausedAt) / 1000)} s.\n`);
    expect(await checksums(copy)).toBe(checksumsBefore);
  });

  test("the original cluster is unchanged, and still locked", async () => {
    expect([await majorOf(original), await checksums(original)]).toEqual(["17", checksumsBefore]);
    expect(
      await on(
        original,
        "select count(*) from pg_roles where rolcanlogin and rolname ~ '^(auditor|nx_seller_operator)'",
      ),
    ).toBe("0");
  });

  test("logins have their rights and timeouts, sequences continue, and the extensions are current", async () => {
    expect(await pooled("insert into public.notes (note) values ('on 18') returning id > 100")).toBe("t");
    expect(await pooled("update sale.lines set price = 2 returning doubled")).toBe("4");
    expect(await pooled("select similarity('chair', 'chair')")).toBe("1");
    await eventually(async () => expect(await query(client, auditor, "show lock_timeout")).toBe("45s"), {
      timeout: 120,
    });
    expect(await query(client, auditor, "select count(*) from public.notes")).toBe("99");
    expect(await inOwnDatabase("alter table findings add id int; select note from findings")).toBe("before");
    expect((await tryQuery(client, auditor, "delete from public.notes")).stderr).toContain("permission denied");
    expect(await on(copy, "select name from pg_available_extensions where installed_version <> default_version")).toBe(
      "",
    );
  });

  test("a consumer's copy and the search collection follow the new cluster", async () => {
    await pooled("delete from public.notes where id = 4; insert into sale.products (title, price) values ('on 18', 1)");
    await consumerFollows(copy);
    expect(await isEqual()).toBe(documents + 1);
  });

  test("status tells consumers what to do, and passes after step 4", async () => {
    await eventually(async () => {
      const { stdout } = await tryLaunch(["status", "--json"]);
      expect(stdout).toContain("deletes-missed");
      expect(stdout).not.toContain("in progress");
    }, patience);
    await paste(...step("4. Close the gap"));
    await statusPasses();
    expect(await planned()).toEqual([]);
  });

  test("the new cluster has a base backup, and its drill passes", async () => {
    await eventually(async () => (await completedBackups(copy)) > 0, patience);
    await archiveAll(await primaryOf(copy));
    await backUp(drill, "drill-upgraded", "Complete", 900);
    expect(await backups()).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(`the drill passed .*: ${copy}: `) as unknown,
    });
  });

  test("a backup from before the upgrade is recovered with the old version", async () => {
    const recovered = "nx-postgresql-early";
    await configure(`postgresql.recovery.${recovered}.from`, original);
    await configure(`postgresql.recovery.${recovered}.targetTime`, early);
    await pulumi("up", "--yes", "--skip-preview");
    expect([await majorOf(recovered), await on(recovered, "select count(*) from public.notes")]).toEqual(["17", "100"]);
    await configure(`postgresql.retired.${recovered}`, "stopped");
  });
});

describe("the way back", () => {
  test("gives the applications the data from before the upgrade", async () => {
    await paste(...step("Go back"));
    await eventually(async () => expect(await servedMajor()).toBe("17"), { timeout: 120 });
    expect(await checksums(original)).toBe(checksumsBefore);
    expect(await query(client, auditor, "select count(*) from public.notes")).toBe("98");
  });

  test("has change events and search, and status reports the hidden deletes", async () => {
    await pooled("update public.notes set note = 'back on 17' where id = 5");
    await eventually(() => events?.lines.some(({ after }) => after?.["note"] === "back on 17") ?? false, patience);
    expect(await isEqual()).toBe(documents);
    await eventually(
      async () => expect((await tryLaunch(["status", "--json"])).stdout).toContain("deletes-missed"),
      patience,
    );
  });
});
