import path from "node:path";
import { parse, stringify } from "yaml";
import { readFiles } from "../../../../kubernetes/objects/config-files.ts";

/** The custom queries of both servers' exporters. postgres_exporter would run those that are marked for the primary on a replica too. */
export function queryFiles() {
  const files = readFiles(path.join(import.meta.dirname, "../.."), ["metrics.yaml"]);
  const queries = Object.entries(parse(files["metrics.yaml"]) as Record<string, { readonly master?: boolean }>);
  return { ...files, "replica.yaml": stringify(Object.fromEntries(queries.filter(([, { master }]) => !master))) };
}

/** They would add some thirty series for each of the application's tables. */
const withoutTables = ["--no-collector.stat_user_tables", "--no-collector.statio_user_tables"];

/** The arguments of each server's exporter, whose query files are in this folder. */
export const exporterArguments = (folder: string) => ({
  primary: [`--extend.query-path=${folder}/metrics.yaml`, ...withoutTables],
  // Alerts and dashboards take PostgreSQL's standard metrics for the primary's. Only `pg_up` cannot be switched off, so it gets a label.
  replica: [
    `--extend.query-path=${folder}/replica.yaml`,
    ...withoutTables,
    ...["--disable-default-metrics", "--disable-settings-metrics", "--constantLabels=standby=true"],
    ...["database", "locks", "replication", "replication_slot", "roles", "stat_bgwriter", "stat_database", "wal"].map(
      (collector) => `--no-collector.${collector}`,
    ),
  ],
});
