import { alertsOf } from "../../../components/layer/monitoring/alerts/rules.ts";
import { targets } from "../../../components/layer/monitoring/targets.ts";
import { eventually } from "../../support/eventually.ts";
import { buildMinutes, firing, scrapedTargets, startMonitoring, withoutSeries } from "../support/prometheus.ts";
import { backUp } from "../support/production/backup-jobs.ts";
import { archiveAll } from "../support/production/backups.ts";
import { drill, spoil } from "../support/production/bucket.ts";
import { primaryPod, sql } from "../support/production/cluster.ts";
import { declareShop, runExample } from "../support/search.ts";
import { settings } from "../support/settings.ts";

beforeAll(async () => {
  // A CronJob has the metric of its last success only after one.
  await backUp({ namespace: "nx-broker", name: "nx-redis-backup" }, "monitored", "Complete");
  await declareShop();
  await runExample();
  // The test of search has dropped these tables with their rows, so creating them again opens a gap.
  await sql("select debezium.read_journal(); delete from debezium.lost_slot");
  await startMonitoring();
}, buildMinutes * 60_000);

test("Prometheus reads every target through the network policies", async () => {
  const expected = targets(await settings()).map(({ name }) => `nx-${name}`);
  await eventually(
    async () => {
      const scraped = await scrapedTargets();
      expect(scraped.filter(({ health }) => health !== "up")).toEqual([]);
      const monitors = scraped.map(({ labels }) => (labels["job"] ?? "").replace(/^.*\//, ""));
      expect([...new Set(monitors)].sort()).toEqual([...expected].sort());
    },
    { timeout: 180 },
  );
});

test("every metric that an alert or a dashboard names has series", async () => {
  const expressions = alertsOf(await settings()).map(({ expr }) => expr);
  // Of the other implementation of PostgreSQL.
  const others = /^pg_|^pgbouncer_|^bana_capture_/;
  await eventually(
    async () => {
      expect((await withoutSeries(expressions)).filter((name) => !others.test(name))).toEqual([]);
    },
    { timeout: 180 },
  );
});

test("nothing fires while all is well", async () => {
  expect(await firing()).toEqual([]);
});

test("a failed drill fires within minutes, until one passes", async () => {
  const alert = "BanaPostgresqlDrillFailed";
  await archiveAll(await primaryPod());
  const putBack = spoil("data.tar", "cut");
  await backUp(drill, "failing-drill", "Failed");
  await eventually(async () => expect(await firing()).toContain(alert), { timeout: 300, interval: 5 });
  putBack();
  await backUp(drill, "passing-drill", "Complete");
  await eventually(async () => expect(await firing()).not.toContain(alert), { timeout: 180, interval: 5 });
});
