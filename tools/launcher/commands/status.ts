import type { V1ConfigMap, V1Node } from "@kubernetes/client-node";
import { openClusterApi, type ClusterApi, type List } from "../../../components/cluster/api.ts";
import { hostAndPort } from "../../../components/contract/address.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { drillName } from "../../../components/postgresql/cloudnative-pg/endpoints.ts";
import { namespace as postgresql } from "../../../components/postgresql/cloudnative-pg/names.ts";
import { searchWorkers } from "../../../components/search/endpoint.ts";
import { workers } from "../../../components/search/pods.ts";
import { status } from "../../local/index.ts";
import { drillReport } from "../backups/drill.ts";
import { jobReports, jobStores } from "../backups/jobs.ts";
import { readJobBackups, readJobObjects } from "../backups/read.ts";
import { verifyServers, type Served } from "../status/certificates.ts";
import type { FailedProbe } from "../status/failed-probes.ts";
import type { Kubectl } from "../cluster/kubectl.ts";
import { volumeProblems } from "../status/log-volumes.ts";
import { LostPods } from "../status/pods-on-lost-nodes.ts";
import { nodeReport } from "../status/node-reports.ts";
import { operatedObjectReports } from "../status/operated-objects.ts";
import { type EndpointSlice, operatorReports, type PostgresqlCluster } from "../status/operator-reports.ts";
import { isFine, type Pod, podLines, withoutRetried } from "../status/pod-lines.ts";
import { firingAlerts } from "../status/prometheus.ts";
import { check, failure, joined, problems, type Report } from "../status/report.ts";
import { type ChoosePod, isNotice, problemsOf } from "../status/store-checks.ts";
import { tlsReport } from "../status/tls.ts";
import { declaredObjects } from "../drift/declared.ts";
import { driftLines, findDrift } from "../drift/drift.ts";
import { unreadyWorkloads } from "../drift/workloads.ts";
import { deployedTarget, otherLayers } from "../pulumi/layers.ts";
import { hasMonitoring } from "../pulumi/monitoring.ts";
import { watchedNamespaces } from "../pulumi/stack.ts";
import { clusterOf, connectionsIn, deployedStack, reporterOf, type DeployedStack } from "../pulumi/stores.ts";
import { commandsFor, kubectlHint, startHint, stateDirectory, type Target } from "../pulumi/target.ts";
import { print } from "../terminal/print.ts";
import { kubectlFor } from "./connect.ts";
import { anyWorker, searchStatus } from "./search.ts";

/**
 * `npm run status`: exit code 0 if the cluster runs, all pods are ready or completed, no object differs from the stack,
 * no node is lost or critical, every store passes its check and the last backup succeeded, else 1.
 */
export async function statusCommand(given: Target): Promise<number> {
  const target = deployedTarget(given);
  if (!(await isClusterRunning(target))) {
    print(`Start it with: ${startHint(target)}${otherLayers(target, "status")}`);
    return 1;
  }
  const api = openClusterApi(clusterOf(target));
  const { lost, ...pods } = await podReport(target, api).catch((error: unknown) => ({
    ...failure("pods", error),
    lost: new LostPods([], []),
  }));
  const arePodsFine = show(pods);
  const deployed = await deployedStack(target).catch((error: unknown) => void show(failure("stack", error)));
  if (deployed && declaredObjects(deployed.stack.state).length === 0) {
    print(`The data layer is not deployed. Deploy it with: ${startHint(target)}`);
    return 1;
  }
  for (const { pid, hostname, timestamp } of deployed?.locks ?? []) {
    print(`stack    updating   process ${pid} on ${hostname}, since ${timestamp}: objects may differ meanwhile`);
  }
  const reports = await reporterOf(target).phase("Checking the data layer", () =>
    Promise.all([
      ...(deployed ? storeChecks(target, api, deployed, lost) : [check("tls", () => tlsReport(target, api))]),
      ...clusterChecks(target, api),
      ...(deployed ? driftChecks(target, api, deployed) : []),
    ]),
  );
  const { lines, isWell } = joined(reports);
  return show({ lines: lines.map((line) => lost.correct(line)), isWell }) && arePodsFine && deployed ? 0 : 1;
}

/** @returns whether all is well */
function show(...reports: readonly Report[]): boolean {
  const { lines, isWell } = joined(reports);
  for (const line of lines) print(line);
  return isWell;
}

/** The objects of a kind, and a report of the namespaces that could not be read. */
async function list<T>({ context }: Target, api: ClusterApi, kind: { apiVersion: string; kind: string }, part: string) {
  // The user's cluster has pods of others too.
  const scopes = context === undefined ? [undefined] : watchedNamespaces;
  const answers = await Promise.allSettled(scopes.map((namespace) => api.list<T>(kind, namespace)));
  return {
    items: answers.flatMap((answer) => (answer.status === "fulfilled" ? answer.value : [])),
    unread: joined(answers.flatMap((answer) => (answer.status === "rejected" ? failure(part, answer.reason) : []))),
  };
}

const endpointSlice = { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice" };

/** The nodes come first: a lost one explains most of what follows. */
async function podReport(target: Target, api: ClusterApi): Promise<Report & { readonly lost: LostPods }> {
  const [pods, events, { object: known }, { object: redis }] = await Promise.all([
    list<Pod>(target, api, { apiVersion: "v1", kind: "Pod" }, "pods"),
    list<FailedProbe>(target, api, { apiVersion: "v1", kind: "Event" }, "events"),
    api.lookUp<List<V1Node>>("/api/v1/nodes").catch(() => ({ object: undefined })),
    api.lookUp<V1ConfigMap>("/api/v1/namespaces/nx-broker/configmaps/nx-redis"),
  ]);
  const lost = new LostPods(known?.items ?? [], pods.items);
  const hasRedisReplicas = Number(redis?.data?.["replicas-per-master"]) > 0;
  // A user with rights only in the layer's namespaces still gets a verdict on the rest.
  const nodes = known
    ? nodeReport(known.items, pods.items, { kubectl: kubectlHint(target), update: startHint(target) }, hasRedisReplicas)
    : {
        lines: [`nodes    unknown    they could not be listed. See why: ${kubectlHint(target)} get nodes`],
        isWell: true,
      };
  const current = withoutRetried(pods.items);
  const lines = podLines(current, events.items, keptJobs, (pod) => lost.has(pod));
  const isWell = current.every((pod) => isFine(pod, keptJobs));
  return { ...joined([nodes, { lines, isWell }, pods.unread, events.unread]), lost };
}

function storeChecks(target: Target, api: ClusterApi, { stack }: DeployedStack, lost: LostPods): Promise<Report>[] {
  const choosePod = (namespace: string, pod: string) => lost.avoid(api, namespace, pod);
  const stores = check("store", async () => {
    const connections = connectionsIn(stack.state, target.stack);
    const kubectl = kubectlFor(target);
    const served = kubectl.then((found) => verifyServers(found, api, connections, lost));
    return joined(
      await Promise.all([
        ...connections.map((connection) => storeReport(target, api, { kubectl, choosePod, served }, connection)),
        check("tls", async () => tlsReport(target, api, { kubectl: await kubectl, served: await served })),
      ]),
    );
  });
  const declared = declaredObjects(stack.state);
  const hasSearch = declared.some(({ kind, metadata }) => kind === "Deployment" && metadata.name === workers);
  const search = async () =>
    searchStatus(target, await kubectlFor(target), await choosePod(searchWorkers.namespace, anyWorker));
  return hasSearch ? [stores, check("search", search)] : [stores];
}

async function storeReport(
  target: Target,
  api: ClusterApi,
  { kubectl, choosePod, served }: { kubectl: Promise<Kubectl>; choosePod: ChoosePod; served: Promise<Served[]> },
  connection: Connection,
): Promise<Report> {
  const errors: string[] = [];
  const note = (error: unknown) => void errors.push((error as Error).message);
  const listed = readyPods(api, connection).catch(note);
  const [ready, ...answers] = await Promise.all([
    listed,
    kubectl.then((found) => problemsOf(found, connection, choosePod)).catch(note),
    Promise.all([kubectl, listed])
      .then(([found, pods = []]) => volumeProblems(found, connection, pods))
      .catch(note),
    served.then((all) => all.flatMap((each) => (each.connection === connection ? (each.problem ?? []) : [])), note),
  ]);
  const found = answers.flatMap((lines) => lines ?? []);
  let state = errors.length > 0 ? "unknown" : "ready";
  if (!found.every(isNotice)) state = "failing";
  if (ready?.length === 0) state = "no pod";
  const title = `store    ${state.padEnd(10)} ${connection.title}, ${hostAndPort(connection)}`;
  const details = [...found, ...new Set(errors)].map((problem) => `         ${commandsFor(target, problem)}`);
  return { lines: [title, ...details], isWell: state === "ready" };
}

/** What can be checked without the stack's state. */
function clusterChecks(target: Target, api: ClusterApi): Promise<Report>[] {
  const hint = kubectlHint(target);
  return [
    check("operator", async () => {
      const kind = { apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster" };
      const clusters = await api.list<PostgresqlCluster>(kind, postgresql);
      const slices = await list<EndpointSlice>(target, api, endpointSlice, "operator");
      return joined([problems("operator reports", operatorReports(clusters, slices.items, hint)), slices.unread]);
    }),
    check("operator", async () =>
      problems("operator reports", await operatedObjectReports(api, watchedNamespaces, hint)),
    ),
    check("backups", async () => {
      const reports = (await readJobBackups(api)).flatMap((known) => jobReports(known, Date.now(), hint));
      const late = reports.flatMap((report) => report.problems.map((problem) => `${report.store}: ${problem}`));
      return problems("backups  failing", late);
    }),
    check("backups", async () => {
      const drill = drillReport(await readJobObjects(api, postgresql), Date.now(), hint);
      const passed = drill?.passed === undefined ? [] : [`backups  drill      ${drill.passed}`];
      return joined([{ lines: passed, isWell: true }, problems("backups  failing", drill?.problems ?? [])]);
    }),
    check("alert", async () =>
      problems("alert    firing", hasMonitoring(target) ? await firingAlerts(await kubectlFor(target)) : []),
    ),
  ];
}

function driftChecks(target: Target, api: ClusterApi, { stack }: DeployedStack): Promise<Report>[] {
  return [
    check("pods", async () => problems("pods     missing", await unreadyWorkloads(api, declaredObjects(stack.state)))),
    check("object", async () => {
      const { lines, isWell } = problems("object   differs", driftLines(await findDrift(api, stack)));
      const repair = `Objects differ from the stack. Repair them with: ${startHint(target)}`;
      return { lines: isWell ? [] : [...lines, repair], isWell };
    }),
  ];
}

/** Prints the state of the embedded cluster and its servers, or whether the user's cluster answers. */
async function isClusterRunning({ name, context }: Target): Promise<boolean> {
  if (context !== undefined) {
    await openClusterApi({ context }).checkAccess();
    print(`cluster  running    context ${context}`);
    return true;
  }
  const { state, problem, services } = await status({ stateDir: stateDirectory(name) });
  print(`cluster  ${state}${problem === undefined ? "" : `: ${problem}`}`);
  for (const service of services) print(`         ${service.state.padEnd(10)} ${service.name}`);
  return state === "running";
}

/** Names of the ready pods behind the connection's Service. */
async function readyPods(api: ClusterApi, { namespace, service }: Connection): Promise<string[]> {
  return (await api.list<EndpointSlice>(endpointSlice, namespace))
    .filter(({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(({ conditions, targetRef }) => (conditions?.ready ? (targetRef?.name ?? "") : []));
}

/** Jobs of backups, whose failed pods stay for their logs. Their problems are those of `npm run backups`. */
const keptJobs: readonly string[] = [
  ...jobStores
    .flatMap(({ backup, restore }) => [backup, restore])
    .map(({ pods }) => pods["app.kubernetes.io/name"] ?? ""),
  drillName,
];
