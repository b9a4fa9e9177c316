import { openClusterApi } from "../../../components/cluster/api.ts";
import { hostAndPort } from "../../../components/contract/address.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { namespace as postgresql } from "../../../components/postgresql/cloudnative-pg/names.ts";
import { workers } from "../../../components/search/pods.ts";
import { status } from "../../local/index.ts";
import { jobReports, jobStores } from "../backups/jobs.ts";
import { readJobBackups } from "../backups/read.ts";
import type { FailedProbe } from "../cluster/failed-probes.ts";
import { operatedObjectReports } from "../cluster/operated-objects.ts";
import { type EndpointSlice, operatorReports, type PostgresqlCluster } from "../cluster/operator-reports.ts";
import { isFine, type Pod, podLines } from "../cluster/pod-lines.ts";
import { firingAlerts } from "../cluster/prometheus.ts";
import { problemsOf } from "../cluster/store-checks.ts";
import { declaredObjects } from "../drift/declared.ts";
import { driftLines, findDrift } from "../drift/drift.ts";
import { unreadyWorkloads } from "../drift/workloads.ts";
import { deployedTarget, otherLayers } from "../pulumi/layers.ts";
import { hasMonitoring } from "../pulumi/monitoring.ts";
import { watchedNamespaces } from "../pulumi/stack.ts";
import { connectionsIn, deployedStack } from "../pulumi/stores.ts";
import { commandsFor, kubectlHint, startHint, stateDirectory, type Target } from "../pulumi/target.ts";
import { kubectlFor } from "./connect.ts";
import { searchStatus } from "./search.ts";

/**
 * `npm run status`: exit code 0 if the cluster runs, all pods are ready or completed, no object differs from the stack,
 * every store passes its check and the last backup succeeded, else 1.
 */
export async function statusCommand(given: Target): Promise<number> {
  const target = deployedTarget(given);
  if (!(await isClusterRunning(target))) {
    console.log(`Start it with: ${startHint(target)}${otherLayers(target, "status")}`);
    return 1;
  }
  const kubectl = await kubectlFor(target);
  const { cluster, report, stack, locks } = await deployedStack(target);
  const api = openClusterApi(cluster);
  // The user's cluster has pods of others too.
  const scopes = target.context === undefined ? [undefined] : watchedNamespaces;
  const list = async <T>(apiVersion: string, kind: string): Promise<readonly T[]> =>
    (await Promise.all(scopes.map((namespace) => api.list<T>({ apiVersion, kind }, namespace)))).flat();
  const [pods, events] = await Promise.all([list<Pod>("v1", "Pod"), list<FailedProbe>("v1", "Event")]);
  for (const line of podLines(pods, events, keptJobs)) console.log(line);
  const declared = declaredObjects(stack.state);
  if (declared.length === 0) {
    console.log(`The data layer is not deployed. Deploy it with: ${startHint(target)}`);
    return 1;
  }
  for (const { pid, hostname, timestamp } of locks) {
    console.log(`stack    updating   process ${pid} on ${hostname}, since ${timestamp}: objects may differ meanwhile`);
  }
  const hint = kubectlHint(target);
  const connections = connectionsIn(stack.state, target.stack);
  const hasSearch = declared.some(({ kind, metadata }) => kind === "Deployment" && metadata.name === workers);
  const [slices, clusters, operated, drift, unready, backups, alerts, search, ...problems] = await report.phase(
    "Checking the data layer",
    () =>
      Promise.all([
        list<EndpointSlice>("discovery.k8s.io/v1", "EndpointSlice"),
        api.list<PostgresqlCluster>({ apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster" }, postgresql),
        operatedObjectReports(api, watchedNamespaces, hint),
        findDrift(api, stack),
        unreadyWorkloads(api, declared),
        readJobBackups(api),
        hasMonitoring(target) ? firingAlerts(kubectl) : [],
        hasSearch ? searchStatus(target, kubectl) : { lines: [], isWell: true },
        ...connections.map((connection) => problemsOf(kubectl, connection)),
      ]),
  );
  const states = connections.map((connection, index) => {
    if (!hasReadyPod(connection, slices)) return "no pod";
    return problems[index]?.length === 0 ? "ready" : "failing";
  });
  for (const [index, connection] of connections.entries()) {
    console.log(`store    ${(states[index] ?? "").padEnd(10)} ${connection.title}, ${hostAndPort(connection)}`);
    for (const problem of problems[index] ?? []) console.log(`         ${commandsFor(target, problem)}`);
  }
  for (const line of search.lines) console.log(line);
  const operator = [...operatorReports(clusters, slices, hint), ...operated];
  for (const line of operator) console.log(`operator reports    ${line}`);
  const lateBackups = backups
    .flatMap((known) => jobReports(known, Date.now(), hint))
    .flatMap(({ store, ...report }) => report.problems.map((problem) => `${store}: ${problem}`));
  for (const line of lateBackups) console.log(`backups  failing    ${line}`);
  for (const line of alerts) console.log(`alert    firing     ${line}`);
  for (const line of unready) console.log(`pods     missing    ${line}`);
  for (const line of driftLines(drift)) console.log(`object   differs    ${line}`);
  if (drift.length > 0) console.log(`Objects differ from the stack. Repair them with: ${startHint(target)}`);
  const areStoresReady = unready.length === 0 && operator.length === 0 && states.every((state) => state === "ready");
  const arePodsFine = pods.every((pod) => isFine(pod, keptJobs));
  const isQuiet = lateBackups.length === 0 && alerts.length === 0 && search.isWell;
  return arePodsFine && areStoresReady && isQuiet && drift.length === 0 ? 0 : 1;
}

/** Prints the state of the embedded cluster and its servers, or whether the user's cluster answers. */
async function isClusterRunning({ name, context }: Target): Promise<boolean> {
  if (context !== undefined) {
    await openClusterApi({ context }).checkAccess();
    console.log(`cluster  running    context ${context}`);
    return true;
  }
  const { state, problem, services } = await status({ stateDir: stateDirectory(name) });
  console.log(`cluster  ${state}${problem === undefined ? "" : `: ${problem}`}`);
  for (const service of services) console.log(`         ${service.state.padEnd(10)} ${service.name}`);
  return state === "running";
}

/** Whether a pod behind the connection's Service is ready. */
function hasReadyPod({ namespace, service }: Connection, slices: readonly EndpointSlice[]): boolean {
  return slices.some(
    ({ metadata, endpoints }) =>
      metadata.namespace === namespace &&
      metadata.labels?.["kubernetes.io/service-name"] === service &&
      endpoints?.some(({ conditions }) => conditions?.ready),
  );
}

/** Jobs of backups, whose failed pods stay for their logs. Their problems are those of `npm run backups`. */
const keptJobs: readonly string[] = jobStores
  .flatMap(({ backup, restore }) => [backup, restore])
  .map(({ pods }) => pods["app.kubernetes.io/name"]);
