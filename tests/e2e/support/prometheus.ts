import { panels, type Shown } from "../../../tools/pages/dashboards.ts";
import { read } from "./api-server.ts";
import { kubectl, type KubernetesObject, list } from "./kubernetes.ts";
import { launch } from "./launcher.ts";

/** The embedded cluster's Prometheus, through the API server. */
const proxy = "/api/v1/namespaces/monitoring/services/prometheus-operated:web/proxy/api/v1";

async function ask<T>(question: string): Promise<T> {
  const answer = await read<{ data: T }>(`${proxy}/${question}`);
  if (answer === undefined) throw new Error("there is no Prometheus");
  return answer.data;
}

/** The series that an expression has now. */
export async function series(expr: string): Promise<readonly Readonly<Record<string, string>>[]> {
  const { result } = await ask<{ result: readonly { metric: Record<string, string> }[] }>(
    `query?query=${encodeURIComponent(expr)}`,
  );
  return result.map(({ metric }) => metric);
}

interface ScrapedTarget {
  readonly health: string;
  readonly lastError: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** What Prometheus reads in the data layer's namespaces. */
export const scrapedTargets = async (): Promise<readonly ScrapedTarget[]> =>
  (await ask<{ activeTargets: readonly ScrapedTarget[] }>("targets?state=active")).activeTargets.filter(({ labels }) =>
    labels["namespace"]?.startsWith("nx-"),
  );

/** Names of the alerts that fire. */
export const firing = async (): Promise<readonly string[]> =>
  [...new Set((await series('ALERTS{alertstate="firing"}')).map(({ alertname = "" }) => alertname))].sort();

/** Metrics that an embedded cluster never has, or only while something is wrong: its volumes are folders. */
const absent =
  /^kubelet_volume_stats_|^redis_errors_total$|^kube_job_|^kube_cronjob_status_last_schedule|^kafka_consumergroup_|^ALERTS$/;

/** The metrics that have no series, of those that these expressions and the dashboards name. */
export async function withoutSeries(expressions: readonly string[]): Promise<readonly string[]> {
  const shown = Object.values(panels).flatMap(({ health, series }): readonly Shown[] => [...health, ...series]);
  // Only a stack with collections has the alerts and the metrics of search.
  const isOfSearch = (expr: string) => expr.includes("bana_search_");
  const drawn = shown.map(({ expr }) => expr).filter((expr) => !isOfSearch(expr) || expressions.some(isOfSearch));
  const all = [...expressions, ...drawn];
  const named = all.flatMap((expr) =>
    [...expr.matchAll(/\b([a-z][a-z0-9]*_[a-z0-9_]+)\{/g)].map(([, name = ""]) => name),
  );
  const names = [...new Set(named)].filter((name) => !absent.test(name));
  if (names.length < 20) throw new Error(`too few metrics: ${names.join()}`);
  const found = await Promise.all(names.map(async (name) => ({ name, count: (await series(name)).length })));
  return found.filter(({ count }) => count === 0).map(({ name }) => name);
}

/** Minutes for the first start with monitoring, which builds what no run before has left in the cache. */
export const buildMinutes = 40;

export const startMonitoring = (): Promise<string> => launch(["start", "--monitoring"], { timeout: buildMinutes * 60 });

interface Rules extends KubernetesObject {
  readonly spec: { readonly groups: readonly { readonly name: string; readonly rules: readonly object[] }[] };
}

/**
 * Lets the alerts fire at once, until the next `npm start`. promtool tests how long each of them waits: here the stores'
 * own metrics count.
 */
export async function hurryAlerts(): Promise<void> {
  const all = await list<Rules>("prometheusrules.monitoring.coreos.com");
  const rules = all.find(({ metadata }) => metadata.name === "nx-alerts");
  if (rules === undefined) throw new Error("there are no alerts");
  const { name, namespace = "" } = rules.metadata;
  const groups = rules.spec.groups.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => ({ ...rule, for: "0s" })),
  }));
  const patch = ["--type=merge", `--patch=${JSON.stringify({ spec: { groups } })}`];
  await kubectl(["patch", "prometheusrules.monitoring.coreos.com", name, "--namespace", namespace, ...patch]);
}
