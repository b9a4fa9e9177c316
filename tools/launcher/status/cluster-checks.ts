/** The parts of `npm run status` about operators, the network, captured tables, backups and drift. */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { capturedBy } from "../../../components/contract/events.ts";
import { problemKinds, type ProblemCode } from "../../../components/contract/problems/index.ts";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { settingAt } from "../../../components/settings/commands.ts";
import { debezium } from "../../../components/stores/debezium/endpoint.ts";
import { namespace as postgresql } from "../../../components/stores/postgresql/cloudnative-pg/names.ts";
import { drillReport } from "../backups/drill.ts";
import { jobReports } from "../backups/jobs.ts";
import { readJobBackups, readJobObjects } from "../backups/read.ts";
import type { Kubectl } from "../cluster/kubectl.ts";
import { declaredObjects } from "../drift/declared.ts";
import { driftLines, findDrift, isResized } from "../drift/drift.ts";
import { unreadyWorkloads } from "../drift/workloads.ts";
import { watchedNamespaces } from "../pulumi/stack.ts";
import type { DeployedStack } from "../pulumi/stores.ts";
import { kubectlHint, pulumiHint, startHint, type Target } from "../pulumi/target.ts";
import { abandonedTimeline, lostSuccessor } from "./lost-successor.ts";
import { detailsOf } from "./messages.ts";
import { policyReport } from "./network-policies.ts";
import { operatedObjectReports } from "./operated-objects.ts";
import { type EndpointSlice, operatorReports, postgresqlClusters } from "./operator-reports.ts";
import type { LostPods } from "./pods-on-lost-nodes.ts";
import { check, failure, firstFew, joined, reported, row, unchecked, type Report } from "./report.ts";
import { rotationReport } from "./rotation.ts";
import { execIn, type PlacedCheck } from "./store-checks.ts";

export const endpointSlice = { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice" };

interface Kind {
  readonly apiVersion: string;
  readonly kind: string;
}

/** The layer's objects of a kind. The user's cluster also has objects that this stack does not manage. */
export const list = <T>({ context }: Target, api: ClusterApi, kind: Kind, part: string) =>
  listIn<T>(context === undefined ? [undefined] : watchedNamespaces, api, kind, part);

/** The objects of a kind, and a report of the namespaces that could not be read. `undefined` stands for all namespaces. */
export async function listIn<T>(scopes: readonly (string | undefined)[], api: ClusterApi, kind: Kind, part: string) {
  const answers = await Promise.allSettled(scopes.map((namespace) => api.list<T>(kind, namespace)));
  return {
    items: answers.flatMap((answer) => (answer.status === "fulfilled" ? answer.value : [])),
    unread: joined(answers.flatMap((answer) => (answer.status === "rejected" ? unchecked(part, answer.reason) : []))),
  };
}

/** A failure for each message, and one row if there is any. */
const failing = (part: "operator" | "backups", code: ProblemCode, messages: readonly string[]): Report => ({
  lines:
    messages.length > 0 ? [row(part, part === "operator" ? "reports" : "failing", problemKinds[code].headline)] : [],
  problems: messages.map((message) => failure(code, detailsOf(message))),
});

/** Nothing fails when a table is not captured, so this row is where a person who misses its events finds out. */
async function capturedTables(api: ClusterApi): Promise<Report> {
  const { object } = await api.lookUp<V1ConfigMap>(
    `/api/v1/namespaces/${debezium.namespace}/configmaps/${debezium.name}`,
  );
  const connector = object?.data?.["connector.json"];
  if (connector === undefined) return joined([]);
  const entries = capturedBy(JSON.parse(connector) as Record<string, string>).map((entry) =>
    entry.includes(".") ? entry : `${entry}.*`,
  );
  return reported(row("events", "captured", `only ${entries.join(", ")} (the setting debezium.capture)`));
}

/** What can be checked without the stack's state. */
export function clusterChecks(
  target: Target,
  api: ClusterApi,
  lost: LostPods,
  kubectl: () => Promise<Kubectl>,
): Promise<Report>[] {
  const hint = kubectlHint(target);
  return [
    check("operator", async () => {
      const clusters = await postgresqlClusters(api);
      const slices = await list<EndpointSlice>(target, api, endpointSlice, "operator");
      const messages = operatorReports(clusters, slices.items, hint).map((message) => lost.correct(message));
      const succeeds = async (check: PlacedCheck) => (await execIn(await kubectl(), check)).code === 0;
      return joined([
        ...clusters.map((cluster) => lostSuccessor(cluster, lost, hint)),
        failing("operator", "postgresql-degraded", messages),
        ...(await Promise.all(clusters.map((cluster) => abandonedTimeline(cluster, succeeds)))),
        slices.unread,
      ]);
    }),
    check("operator", async () => {
      const messages = await operatedObjectReports(api, watchedNamespaces, hint);
      return failing("operator", "operator-unhealthy", messages);
    }),
    check("network", () =>
      policyReport(
        api,
        pulumiHint(target, "config", "set", "--path", settingAt("cluster.acceptUnenforcedPolicies"), "true"),
      ),
    ),
    check("logins", () => rotationReport(target, api)),
    check("events", () => capturedTables(api)),
    check("backups", async () => {
      const reports = (await readJobBackups(api)).flatMap((known) => jobReports(known, Date.now(), hint));
      const messages = reports.flatMap(({ store, problems }) => problems.map((problem) => `${store}: ${problem}`));
      return failing("backups", "backup-overdue", messages);
    }),
    check("backups", async () => {
      const drill = drillReport(await readJobObjects(api, postgresql), Date.now(), hint);
      if (drill === undefined) return joined([]);
      return joined([
        reported(row("backups", "drill", drill.passed)),
        failing("backups", "drill-failed", drill.problems),
      ]);
    }),
  ];
}

export function driftChecks(target: Target, api: ClusterApi, { stack }: DeployedStack): Promise<Report>[] {
  return [
    check("pods", async () => {
      const unready = await unreadyWorkloads(api, declaredObjects(stack.state));
      if (unready.length === 0) return joined([]);
      const command = `${kubectlHint(target)} get events --all-namespaces --field-selector type=Warning`;
      return {
        lines: unready.map((line) => row("pods", "missing", line)),
        problems: [failure("pods-missing", [...unready, "See why:", { command }])],
      };
    }),
    check("object", async () => {
      const drifts = await findDrift(api, stack);
      const differences = driftLines(drifts);
      if (differences.length === 0) return joined([]);
      const lines = differences.map((line) => row("object", "differs", line));
      const advice = drifts.some(isResized)
        ? "A volume cannot shrink. If it was expanded, first raise its store's storage setting to the new size. Then run:"
        : "Repair them with:";
      const details = [...firstFew(differences), advice, { command: startHint(target) }];
      return { lines, problems: [failure("drift", details)] };
    }),
  ];
}
