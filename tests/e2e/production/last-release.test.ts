/**
 * While clients write to every store, one plain `pulumi up` upgrades a layer of the last release, with its operators and PgBouncer. Its
 * owner keeps today's behaviour in every choice; ../upgrade.test.ts takes the safe values.
 */
import {
  cloudNativePg,
  cloudNativePgPooler,
  cloudNativePgPostgresql,
  olderCloudNativePgPooler,
} from "../../../tools/local/images/cloudnative-pg.ts";
import { debezium, specifiedDebezium } from "../../../tools/local/images/debezium.ts";
import { barmanCloudSidecar } from "../../../tools/local/images/barman-cloud.ts";
import { tagImage } from "../../../tools/local/node/images.ts";
import { pidOf } from "../../../tools/local/workers.ts";
import { readSpec } from "../../../tools/local/node/spec.ts";
import { setAll } from "../../suites/settings.ts";
import { ApplicationPod } from "../support/application-pod.ts";
import { workerGet } from "../support/cdc.ts";
import { succeed } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { addImages } from "../support/images.ts";
import { launch } from "../support/launcher.ts";
import { allReady } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { backUp } from "../support/production/backup-jobs.ts";
import { archiveAll, primaryOf, reportOn } from "../support/production/backups.ts";
import { drill } from "../support/production/bucket.ts";
import { isWhole, primaryPod, serverPods, sql, sqlIn } from "../support/production/cluster.ts";
import { deployRelease, exactlyOnceSupport, expectOneRestart, keepBehaviour, upgradeFrom } from "../support/release.ts";
import { session } from "../support/session.ts";
import { configure, planned, pulumi, pulumiCommand, tryPulumi, unset } from "../support/stack.ts";

const release = upgradeFrom("761942e8");
/** Only runs from before 0.8.0 start with the older pooler. It is replaced in the second update, or the poolers would restart twice. */
const hasOlderPooler = release !== "b145a610";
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
const baseBackups = async () =>
  ((await reportOn("nx-postgresql"))?.backups ?? [])
    .filter(({ state }) => state === "completed")
    .map(({ name }) => name);
let backupsOfRelease: readonly string[];

beforeAll(async () => {
  await tagImage(pidOf(readSpec(session().stateDir)), cloudNativePgPostgresql.reference, former, newest);
  await configure(setting, former);
  await configureWriters();
  await configure("postgresql.maxConnections", "150");
  await configure("clients.reports.postgresql.read[0]", "public");
  await configure('kafka.topics["nx.other"].partitions', "1");
  await configure("clients.reports.kafka.write[0]", "reports.");
  // The release captures all of these schemas by default.
  await unset("debezium.capture");
  if (!["b145a610", "fee28b79"].includes(release)) await configure("images.debezium", specifiedDebezium.reference);
  if (hasOlderPooler) {
    await addImages(olderCloudNativePgPooler);
    await configure("images.cloudNativePgPooler", olderCloudNativePgPooler.reference);
  }
  await unset("postgresql.backup.drill");
  // No scheduled base backup may take the place of the release's own.
  await configure("postgresql.backup.schedule", `0 0 ${(new Date().getUTCHours() + 12) % 24} * * *`);
  // Leaves room on the node for the recovered cluster.
  await configure("kafka.resources.requests.cpu", "40m");
  await deployRelease(release, { hasOperators: true });
  await unset("debezium.fencing");
  await configure("postgresql.backup.drill", "0 4 * * 0");
  await unset(setting);
  await configure("images.debezium", debezium.reference);
  await client.start();
  await writers.start();
  await allReady();
  await eventually(async () => (backupsOfRelease = await baseBackups()).length > 0, { timeout: 180 });
}, 2_400_000);
afterAll(() => Promise.all([writers.remove(), client.remove()]));

test("one update brings it over, and a second preview shows no change", async () => {
  const captureAsAdvised = async () => {
    const [command = ""] = /pulumi config set-all [^`]+/.exec((await tryPulumi(["preview"])).stdout) ?? [];
    await succeed("sh", ["-c", command], pulumiCommand([]).options);
  };
  // The writers' search collection needs its table, so the settings themselves are refused first.
  await captureAsAdvised();
  expect(await keepBehaviour()).toEqual(["debezium.fencing", "kafka.enforceClientRights"]);
  // The list is now stated, and still lacks the schemas that were captured whole.
  await captureAsAdvised();
  await expectOneRestart(async () => {
    const said = await pulumi("up", "--yes", "--suppress-outputs");
    expect(said).toContain(`${setting} ${newest}`);
  });
  expect(await images()).toEqual([former, former, former]);
  for (const { spec } of await serverPods())
    expect(spec.initContainers?.map(({ image }) => image)).toEqual([
      cloudNativePg.reference,
      barmanCloudSidecar.reference,
    ]);
  await eventually(isWhole, { timeout: 180 });
  expect(await workerGet("/connector-plugins")).toContain('"version":"3.8.');
  expect(await exactlyOnceSupport()).toBe("enabled");
  expect(await planned()).toEqual([]);
  await eventually(() => launch(["status"]), { timeout: 240 });
});

test("a client keeps its password and its rights", async () => {
  const statements = ["select count(*) > 0 from public.acknowledged", "delete from public.acknowledged"];
  expect(JSON.parse(await client.run(["sql", ...statements], { timeout: 120 }))).toEqual([
    [true],
    { refused: "permission denied for table acknowledged" },
  ]);
  // Its rights in Kafka are still not enforced.
  expect(await client.run(["send", "nx.other"], { timeout: 120 })).toContain('"errorCode":0');
});

test("the next update takes PostgreSQL's newest patch release", async () => {
  await configure(setting, newest);
  await configure("images.cloudNativePgPooler", cloudNativePgPooler.reference);
  const said = await pulumi("up", "--yes", "--skip-preview");
  expect(said.includes("alter role NAME set search_path")).toBe(hasOlderPooler);
  expect(await images()).toEqual([newest, newest, newest]);
});

test("new rows reach the search, and nothing acknowledged is lost", async () => {
  expect(await writers.losses()).toEqual([]);
});

test("a drill passes", async () => {
  await writers.remove();
  await backUp(drill, "after-upgrade", "Complete");
  expect(await eventually(() => launch(["status"]), { timeout: 240 })).toContain("the drill passed");
});

test("the base backup of the last release is recovered, with every row that was written since", async () => {
  expect(await baseBackups()).toEqual(backupsOfRelease);
  const rows = "select id from public.acknowledged order by id";
  const written = await sql(rows);
  await archiveAll(await primaryPod());
  const recovery = "postgresql.recovery.nx-postgresql-b";
  await pulumi(...setAll({ [`${recovery}.from`]: "nx-postgresql", [`${recovery}.latest`]: true }));
  await pulumi("up", "--yes", "--skip-preview");
  expect(await sqlIn(await primaryOf("nx-postgresql-b"), rows)).toBe(written);
});
