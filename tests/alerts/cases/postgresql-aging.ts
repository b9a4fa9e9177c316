/** tests/integration/scripts/postgresql-aging.test.ts gets these series from postgres_exporter. CloudNativePG adds a prefix. */
import type { AlertName } from "../../../components/settings/index.ts";
import { always, type Case, persistent, type Values } from "../case.ts";

function casesOf(stack: "staging" | "production"): readonly Case[] {
  const of = (metric: string, server: "primary" | "replica", labels = "") =>
    stack === "staging"
      ? `bana_${metric}${persistent(`server="nx-postgresql-${server}:5432"${server === "replica" ? ', standby="true"' : ""}${labels}`)}`
      : `cnpg_bana_${metric}${persistent(`instance="nx-postgresql-${server === "primary" ? "1" : "2"}"${labels}`)}`;
  const ids = (counter: string, age: Values, warningAge = 500e6) => ({
    [of("id_age", "primary", `, counter="${counter}"`)]: age,
    [of("id_warning_age", "primary", `, counter="${counter}"`)]: always(warningAge),
  });
  const onReplica = (metric: string, values: Values) => ({
    [of(metric, "primary")]: always(0),
    [of(metric, "replica")]: values,
  });
  const sequences = of("sequence_used_ratio", "primary");
  const fires = (alert: AlertName, when: string, series: Case["series"]): Case => ({ alert, stack, when, series });
  const isQuiet = (...given: Parameters<typeof fires>): Case => ({ ...fires(...given), fires: false });
  return [
    fires("BanaPostgresqlLockQueue", "a migration waits for a report", {
      [of("lock_wait_seconds", "primary")]: [0, 60],
    }),
    isQuiet("BanaPostgresqlLockQueue", "sessions keep waiting briefly", {
      [of("lock_wait_seconds", "primary")]: [0, 2],
    }),
    fires("BanaPostgresqlOldTransaction", "one is forgotten on a replica", onReplica("old_transactions", [0, 1])),
    fires("BanaPostgresqlWraparound", "vacuum fails", ids("transaction", [190e6, 600e6])),
    fires("BanaPostgresqlWraparound", "multixacts age", ids("multixact", [390e6, 600e6])),
    isQuiet("BanaPostgresqlWraparound", "autovacuum is set to start late", ids("transaction", [190e6, 900e6], 1250e6)),
    fires("BanaPostgresqlSequenceUsed", "an integer key runs out", { [sequences]: [0.74, 0.76] }),
    fires("BanaPostgresqlSequenceUsed", "only some scrapes read the fullest sequence", {
      [sequences]: { samples: "0 0 0 0.9 ".repeat(20).trim() },
    }),
    fires("BanaPostgresqlDamagedPage", "a replica reads one", onReplica("damaged_databases", [0, 1])),
    fires("BanaPostgresqlReplicaLate", "replay is paused", { [of("replay_lag_seconds", "primary")]: [0, 360] }),
  ];
}

export const agingCases: readonly Case[] = [...casesOf("staging"), ...casesOf("production")];
