import { eventually } from "../support/eventually.ts";
import { Writers } from "./support/nodes/writers.ts";
import { primary, sql } from "./support/postgresql.ts";
import { buildMinutes, series, startMonitoring } from "./support/prometheus.ts";
import { describeRequiredTls } from "./support/tls/required.ts";

describeRequiredTls(new Writers((statements) => sql(primary, statements)), 5);

test(
  "the exporters reach their stores",
  async () => {
    await startMonitoring();
    const healthy = [
      "redis_up == 1",
      "kafka_brokers == 3",
      "probe_success == 1",
      `pg_up{standby=""} == 1`,
      `pg_up{standby="true"} == 1`,
      "pgbouncer_up == 1",
    ];
    for (const expr of healthy)
      await eventually(async () => expect({ [expr]: await series(expr) }).not.toEqual({ [expr]: [] }), {
        timeout: 180,
      });
  },
  buildMinutes * 60_000,
);
