/** Grafana's dashboards of the data layer. `npm run docs` writes them to components/layer/monitoring/dashboards/. */
import { BigValueColorMode, BigValueGraphMode, ReduceDataOptionsBuilder } from "@grafana/grafana-foundation-sdk/common";
import {
  DashboardBuilder,
  DatasourceVariableBuilder,
  QueryVariableBuilder,
  ThresholdsConfigBuilder,
  ThresholdsMode,
  VariableRefresh,
} from "@grafana/grafana-foundation-sdk/dashboard";
import { DataqueryBuilder } from "@grafana/grafana-foundation-sdk/prometheus";
import { PanelBuilder as Stat } from "@grafana/grafana-foundation-sdk/stat";
import { PanelBuilder as Table } from "@grafana/grafana-foundation-sdk/table";
import { PanelBuilder as Series } from "@grafana/grafana-foundation-sdk/timeseries";
import {
  archive,
  kafka,
  layer,
  ours,
  postgresql,
  redis,
  search,
  typesense,
  volumes,
} from "../../components/layer/monitoring/signals.ts";
import type { StoreName } from "../../components/settings/store-names.ts";

/** What a panel shows. */
export interface Shown {
  readonly title: string;
  readonly expr: string;
  /** Of Grafana, such as `bytes`. */
  readonly unit?: string;
  /** Names of the series, such as `{{topic}}`. */
  readonly legend?: string;
}

/** A number that is green, or red from a limit on. */
interface Health extends Shown {
  readonly red: { readonly below: number } | { readonly from: number };
}

const datasource = { type: "prometheus", uid: "${datasource}" };

const layerLabels = layer.split(", ");

/** Chooses a data layer among several. "All" also matches metrics without the label. */
const choice = (label: string) =>
  new QueryVariableBuilder(label)
    .label(`Label ${label}`)
    .datasource(datasource)
    .query(`label_values(up{${ours}}, ${label})`)
    .refresh(VariableRefresh.OnTimeRangeChanged)
    .includeAll(true)
    .allValue(".*");

/** The expression for the chosen data layer. */
const ofChosen = (expr: string): string =>
  expr.replaceAll("{", `{${layerLabels.map((label) => `${label}=~"\${${label}}", `).join("")}`);

const query = ({ expr, legend }: Shown) =>
  new DataqueryBuilder()
    .expr(ofChosen(expr))
    .datasource(datasource)
    .legendFormat(legend ?? "__auto");

/** The place of a panel of this size, in rows from this height on. Grafana's grid has 24 columns. */
const place = (
  index: number,
  { w, h, from = 0 }: { readonly w: number; readonly h: number; readonly from?: number },
) => ({
  x: (index * w) % 24,
  y: from + h * Math.floor((index * w) / 24),
  w,
  h,
});

function health({ title, unit = "none", red, ...shown }: Health) {
  const [first, second, limit] = "below" in red ? ["red", "green", red.below] : ["green", "red", red.from];
  const steps = [
    { value: null, color: first },
    { value: limit, color: second },
  ];
  return new Stat()
    .title(title)
    .datasource(datasource)
    .unit(unit)
    .colorMode(BigValueColorMode.Background)
    .graphMode(BigValueGraphMode.None)
    .reduceOptions(new ReduceDataOptionsBuilder().calcs(["lastNotNull"]))
    .thresholds(new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(steps))
    .withTarget(query({ title, ...shown }));
}

const series = ({ title, unit = "short", ...shown }: Shown) =>
  new Series()
    .title(title)
    .datasource(datasource)
    .unit(unit)
    .min(0)
    .withTarget(query({ title, ...shown }));

const alerts = () =>
  new Table()
    .title("What fires")
    .datasource(datasource)
    .noValue("Nothing")
    .withTransformation({
      id: "organize",
      options: { excludeByName: { Time: true, __name__: true, alertstate: true, Value: true } },
    })
    .withTarget(
      query({ title: "", expr: 'ALERTS{alertname=~"Bana.+", alertstate="firing"}' })
        .instant()
        .format("table" as never),
    );

/** The expression of the implementation that runs: the other one has no metrics. */
const either = (signal: keyof (typeof postgresql)["statefulset"]): string =>
  `${postgresql.statefulset[signal]} or ${postgresql["cloudnative-pg"][signal]}`;

/** Grafana's unit of 0 and 1. */
const yesOrNo = "bool_yes_no";

const lag = {
  title: "Consumers behind, in messages",
  expr: `topk(10, ${kafka.lag})`,
  legend: "{{consumergroup}}, {{topic}}",
};

/** Redis counts an error from the first one on. Without the zero, a healthy Redis would look like one without metrics. */
const refused = `${redis.refused} or label_replace(0 * ${redis.up}, "err", "none", "", "")`;

/** Few panels: what somebody looks at while something is wrong. */
export const panels = {
  overview: {
    health: [
      { title: "PostgreSQL has a primary", expr: either("up"), unit: yesOrNo, red: { below: 1 } },
      { title: "Change events behind", expr: either("captureAge"), unit: "s", red: { from: 60 } },
      { title: "Redis' slots of 16384", expr: redis.slots, red: { below: 16_384 } },
      { title: "Kafka's offline partitions", expr: kafka.offline, red: { from: 1 } },
      { title: "Typesense is healthy", expr: typesense.healthy, unit: yesOrNo, red: { below: 1 } },
      { title: "Fullest volume, free", expr: `min(${volumes.free})`, unit: "percentunit", red: { below: 0.1 } },
    ],
    series: [
      { title: "Free space of volumes", expr: volumes.free, unit: "percentunit", legend: "{{persistentvolumeclaim}}" },
      lag,
    ],
  },
  postgresql: {
    health: [
      { title: "Has a primary", expr: either("up"), unit: yesOrNo, red: { below: 1 } },
      { title: "Replicas that follow", expr: either("replicas"), red: { below: 1 } },
      { title: "Age of the last backup", expr: archive.backupAge, unit: "s", red: { from: 26 * 3600 } },
    ],
    series: [
      { title: "Used connections", expr: either("connections"), unit: "percentunit", legend: "used" },
      { title: "Longest wait for the pooler", expr: either("wait"), unit: "s", legend: "wait" },
      { title: "Transactions a second", expr: either("transactions"), legend: "committed" },
      { title: "Change events behind", expr: either("captureAge"), unit: "s", legend: "age" },
      { title: "WAL kept by slot", expr: either("keptWal"), unit: "bytes", legend: "{{slot_name}}" },
    ],
  },
  redis: {
    health: [{ title: "Slots of 16384", expr: redis.slots, red: { below: 16_384 } }],
    series: [
      { title: "Used memory by node", expr: redis.memory, unit: "percentunit", legend: "{{instance}}" },
      { title: "Refused commands a second", expr: refused, legend: "{{err}}" },
      { title: "Commands a second", expr: redis.commands, legend: "commands" },
      { title: "Replicas by master", expr: redis.replicasOfMasters, legend: "{{instance}}" },
    ],
  },
  kafka: {
    health: [
      { title: "Offline partitions", expr: kafka.offline, red: { from: 1 } },
      { title: "Partitions that refuse writes", expr: kafka.below(2), red: { from: 1 } },
    ],
    series: [lag, { title: "Messages a second", expr: kafka.messages, legend: "{{topic}}" }],
  },
  typesense: {
    health: [{ title: "Healthy", expr: typesense.healthy, unit: yesOrNo, red: { below: 1 } }],
    series: [
      { title: "Time of an answer", expr: typesense.seconds, unit: "s", legend: "health check" },
      { title: "Search behind the database", expr: search.heartbeatAge, unit: "s", legend: "{{collection}}" },
      { title: "Search problems", expr: search.problems, legend: "{{collection}}" },
      { title: "Search documents that events have missed", expr: search.missed, legend: "{{collection}}" },
    ],
  },
} as const satisfies Readonly<
  Record<string, { readonly health: readonly Health[]; readonly series: readonly Shown[] }>
>;

export type DashboardName = "overview" | StoreName;

const titles: Readonly<Record<DashboardName, string>> = {
  overview: "Is the data layer well?",
  postgresql: "PostgreSQL",
  redis: "Redis",
  kafka: "Kafka",
  typesense: "Typesense",
};

/** The JSON of a dashboard, as Grafana imports it. */
export function dashboard(name: DashboardName): string {
  const { health: numbers, series: graphs }: { health: readonly Health[]; series: readonly Shown[] } = panels[name];
  const builder = new DashboardBuilder(`BANA: ${titles[name]}`)
    .uid(`bana-${name}`)
    .tags(["bana-data-layer"])
    .refresh("30s")
    .time({ from: "now-3h", to: "now" })
    .withVariable(new DatasourceVariableBuilder("datasource").label("Prometheus").type("prometheus"));
  for (const label of layerLabels) builder.withVariable(choice(label));
  // Explicit places: the builder sets panels side by side until they are wider than the grid.
  for (const [index, each] of numbers.entries()) {
    builder.withPanel(health(each).gridPos(place(index, { w: 4, h: 4 })));
  }
  if (name === "overview") builder.withPanel(alerts().gridPos(place(0, { w: 24, h: 6, from: 4 })));
  const from = name === "overview" ? 10 : 4;
  for (const [index, each] of graphs.entries()) {
    builder.withPanel(series(each).gridPos(place(index, { w: 12, h: 7, from })));
  }
  return `${JSON.stringify(builder.build(), undefined, 2)}\n`;
}
