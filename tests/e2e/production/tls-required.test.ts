/** A layer that begins at `required`, with certificates that are about to end. */
import { mandatoryPolicies } from "../../../tools/launcher/pulumi/policy-pack.ts";
import { eventually } from "../../support/eventually.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { allReady } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { backUp, restore } from "../support/production/backup-jobs.ts";
import { archiveAll, backups, primaryOf } from "../support/production/backups.ts";
import { deleteByForce, primaryPod, sql, sqlIn } from "../support/production/cluster.ts";
import { configure, pulumi } from "../support/stack.ts";
import { expectToolsToConnect, up } from "../support/tls/checks.ts";

const writers = new Writers();
const connect = (store: string, ...args: string[]) => launch(["connect", store, "--", ...args]);

/** The life of the first certificates: more than the first update takes. */
const minutes = 9;

beforeAll(async () => {
  // Leaves room on the node for the recovered cluster.
  await configure("kafka.resources.requests.cpu", "50m");
  await configureWriters();
  await configure("tls.mode", "required");
  await configure("clients.reports.redis.prefixes[0]", "reports:");
  await configure("clients.reports.typesense.search[0]", "products");
  await up(730 - minutes / 24 / 60, ...mandatoryPolicies);
  await writers.start();
});
afterAll(() => writers.remove());

test("one update heals a layer whose certificates have expired", async () => {
  const hasExpired = async () => /^tls +expired/m.test((await tryLaunch(["status"])).stdout);
  await eventually(hasExpired, { timeout: minutes * 60, interval: 15 });
  expect(await up()).toContain("restarts all servers at once");
  expect(await writers.losses()).toEqual([]);
  await expectToolsToConnect();
});

test("a failover loses nothing", async () => {
  await allReady();
  const former = await primaryPod();
  await deleteByForce(former);
  await eventually(async () => (await primaryPod()).name !== former.name, { timeout: 180 });
  expect(await writers.losses()).toEqual([]);
});

test("Redis is backed up and restored", async () => {
  await connect("redis", "set", "kept", "in-backup");
  await backUp({ namespace: "nx-broker", name: "nx-redis-backup" }, "with-tls", "Complete");
  await connect("redis", "del", "kept");
  expect(await restore("redis", "--into-existing")).toMatchObject({ code: 0 });
  expect(await connect("redis", "get", "kept")).toContain("in-backup");
});

test("Typesense is backed up and restored", async () => {
  await backUp({ namespace: "nx-search", name: "nx-typesense-backup" }, "with-tls", "Complete");
  expect((await restore("typesense")).stderr).toMatch(/Typesense has .*collection/);
  await connect("typesense", "DELETE", "/collections/written");
  expect(await restore("typesense", "--into-existing")).toMatchObject({ code: 0 });
  expect(await connect("typesense", "GET", "/collections/written")).toMatch(/"num_documents": [1-9]/);
});

test("PostgreSQL is recovered from its backup", async () => {
  await eventually(async () => expect(await backups()).toMatchObject({ code: 0 }), { timeout: 180 });
  const last = await sql("select max(id) from public.acknowledged");
  await archiveAll(await primaryPod());
  await configure("postgresql.recovery.nx-postgresql-b.from", "nx-postgresql");
  await configure("postgresql.recovery.nx-postgresql-b.latest", "true");
  await pulumi("up", "--yes", "--skip-preview");
  expect(await sqlIn(await primaryOf("nx-postgresql-b"), `select id from public.acknowledged where id = ${last}`)).toBe(
    last,
  );
});
