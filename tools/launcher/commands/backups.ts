import { parseArgs } from "node:util";
import path from "node:path";
import { openClusterApi } from "../../../components/kubernetes/client/api.ts";
import { namespace } from "../../../components/stores/postgresql/cloudnative-pg/names.ts";
import { listArchives, withArchives } from "../backups/archives.ts";
import { drillReport } from "../backups/drill.ts";
import { jobReports } from "../backups/jobs.ts";
import { postgresqlReports } from "../backups/postgresql.ts";
import { readJobBackups, readJobObjects, readPostgresqlBackups, withStored } from "../backups/read.ts";
import { reportText } from "../backups/table.ts";
import { contextOf } from "../cluster/contexts.ts";
import { kubectlHint, stateDirectory, type Target } from "../pulumi/target.ts";
import { print } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { kubectlFor } from "./connect.ts";

const NONE = "There are no backups: this data layer has no objectStore, or no store that uses it. See docs/backups.md";

/** `npm run backups`: exit code 0 if every running store has recent backups, an archive without a hole since, and no failed drill, else 1. */
export async function backupsCommand(target: Target, args: readonly string[]): Promise<number> {
  const asJson = parseArguments(args);
  const { name, context } = target;
  const kubectl = await kubectlFor(target);
  const embedded = { kubeconfig: path.join(stateDirectory(name), "kubeconfig"), context: `bana-${name}` };
  const api = openClusterApi(context === undefined ? embedded : contextOf(context));
  const readStores = async () => Promise.all((await readJobBackups(api)).map((known) => withStored(kubectl, known)));
  const [postgresql, byJobs, drills] = await Promise.all([
    readPostgresqlBackups(api, kubectl),
    readStores(),
    readJobObjects(api, namespace),
  ]);
  const [now, hint] = [Date.now(), kubectlHint(target)];
  const [store] = postgresql.stores;
  const declared = postgresqlReports(postgresql, now, hint);
  const listed = store ? withArchives(declared, store, await listArchives(api, kubectl, store)) : declared;
  const { cluster, passed, problems = [] } = drillReport(drills, now, hint) ?? {};
  const reports = [
    ...listed.map((report) =>
      report.server === cluster
        ? { ...report, ...(passed !== undefined && { drill: passed }), problems: [...report.problems, ...problems] }
        : report,
    ),
    ...byJobs.flatMap((known) => jobReports(known, now, hint)),
  ];
  const isHealthy = reports.length > 0 && reports.every(({ problems }) => problems.length === 0);
  print(asJson ? JSON.stringify(reports, null, 2) : reports.length === 0 ? NONE : reportText(reports));
  return isHealthy ? 0 : 1;
}

function parseArguments(args: readonly string[]): boolean {
  try {
    return parseArgs({ args: [...args], options: { json: { type: "boolean" } } }).values.json ?? false;
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\nSee: npm run backups -- --help`);
  }
}
