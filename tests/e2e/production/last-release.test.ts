/** A layer of the last release comes over by one plain `pulumi up`, from Debezium 3.0 to 3.7, while clients write to every store. */
import {
  cloudNativePgPooler,
  cloudNativePgPostgresql,
  olderCloudNativePgPooler,
} from "../../../tools/local/images/cloudnative-pg.ts";
import { debezium, newerDebezium } from "../../../tools/local/images/debezium.ts";
import { tagImage } from "../../../tools/local/node/images.ts";
import { pidOf } from "../../../tools/local/workers.ts";
import { readSpec } from "../../../tools/local/node/spec.ts";
import { ApplicationPod } from "../support/application-pod.ts";
import { workerGet } from "../support/cdc.ts";
import { eventually } from "../support/eventually.ts";
import { launch } from "../support/launcher.ts";
import { allReady } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { serverPods } from "../support/production/cluster.ts";
import { deployRelease, expectOneRestart, upgradeFrom } from "../support/release.ts";
import { session } from "../support/session.ts";
import { configure, planned, pulumi, unset } from "../support/stack.ts";

const writers = new Writers();
const client = new ApplicationPod("reports", "client-rights.mjs", {
  namespace: "nx-backend",
  secret: "nx-client-reports",
});
const setting = "images.cloudNativePgPostgresql";
/** The default of 0.4.0, which its layers keep running, and the current one. */
const former = "ghcr.io/cloudnative-pg/postgresql:17.11-standard-trixie";
const newest = "ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie";
const images = async () => (await serverPods()).map(({ spec }) => spec.containers[0]?.image);

beforeAll(async () => {
  await tagImage(pidOf(readSpec(session().stateDir)), cloudNativePgPostgresql.reference, former, newest);
  await configure(setting, former);
  await configureWriters();
  await configure("postgresql.maxConnections", "150");
  await configure("clients.reports.postgresql.read[0]", "public");
  await configure("images.debezium", debezium.reference);
  await configure("images.cloudNativePgPooler", olderCloudNativePgPooler.reference);
  await unset("postgresql.backup.drill");
  await deployRelease(upgradeFrom("761942e8"));
  await configure("postgresql.backup.drill", "0 4 * * 0");
  await unset(setting);
  await configure("images.debezium", newerDebezium.reference);
  await configure("images.cloudNativePgPooler", cloudNativePgPooler.reference);
  await client.start();
  await writers.start();
  await allReady();
});
afterAll(() => Promise.all([writers.remove(), client.remove()]));

test("one update brings it over, and a second preview shows no change", async () => {
  await expectOneRestart(async () => {
    const said = await pulumi("up", "--yes", "--suppress-outputs");
    expect(said).toContain(`${setting} ${newest}`);
    expect(said).toContain("alter role NAME set search_path");
  });
  expect(await images()).toEqual([former, former, former]);
  expect(await workerGet("/connector-plugins")).toContain('"version":"3.7.');
  expect(await planned()).toEqual([]);
  await eventually(() => launch(["status"]), { timeout: 240 });
});

test("a client keeps its password and its rights", async () => {
  const statements = ["select count(*) > 0 from public.acknowledged", "delete from public.acknowledged"];
  expect(JSON.parse(await client.run(["sql", ...statements], { timeout: 120 }))).toEqual([
    [true],
    { refused: "permission denied for table acknowledged" },
  ]);
});

test("the next update takes PostgreSQL's newest patch release", async () => {
  await configure(setting, newest);
  await pulumi("up", "--yes", "--skip-preview");
  expect(await images()).toEqual([newest, newest, newest]);
});

test("new rows reach the search, and nothing acknowledged is lost", async () => {
  expect(await writers.losses()).toEqual([]);
});
