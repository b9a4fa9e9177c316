import type { Alert } from "../../components/layer/monitoring/alerts/alert.ts";
import type { Case, Values } from "./case.ts";

/** Samples a minute. */
const perMinute = 2;
/** What a server needs to restart, in minutes: no alert may fire for it. */
const restart = 1.5;
/** Minutes after which an alert must have fired, in addition to its own duration. Rates need some. */
const slack = 6;

/** Values for `well` minutes, then other ones, then well again, in promtool's notation. */
function samples(values: Values, [well, other, after]: readonly [number, number, number]): string {
  if ("samples" in values) return values.samples;
  const phases = [
    [well, 0],
    [other, 1],
    [after, 0],
  ] as const;
  let total = 0;
  return phases
    .flatMap(([minutes, state]) => Array.from({ length: minutes * perMinute }, () => state))
    .map((state) => {
      if (!("perMinute" in values)) return values[state] === "gone" ? "stale" : String(values[state]);
      total += values.perMinute[state] / perMinute;
      return String(total);
    })
    .join(" ");
}

const minutesOf = (duration: string): number => Number.parseInt(duration, 10) * (duration.endsWith("h") ? 60 : 1);

/** The tests of one alert, in the format of `promtool test rules`. What must fire it must not do so if it is only a restart. */
export function ruleTests(rulesFile: string, alert: Alert, cases: readonly Case[]) {
  const tests = cases.flatMap(({ when, fires = true, hours, series }) => {
    const lasting = hours === undefined ? minutesOf(alert.for) + slack : hours * 60;
    const test = (title: string, phases: readonly [number, number, number], expected: boolean) => ({
      name: `${alert.name} ${title}`,
      interval: "30s",
      input_series: Object.entries(series).map(([id, values]) => ({ series: id, values: samples(values, phases) })),
      promql_expr_test: [
        {
          // All that ever fired.
          expr: `count(count_over_time(ALERTS{alertname="${alert.name}", alertstate="firing"}[7d])) > bool 0 or vector(0)`,
          eval_time: `${String(phases.reduce((sum, phase) => sum + phase, 0) * 60 - 60)}s`,
          exp_samples: [{ labels: "{}", value: expected ? 1 : 0 }],
        },
      ],
    });
    if (!fires) return [test(`is quiet: ${when}`, [10, lasting, 0], false)];
    const fired = test(`fires: ${when}`, [10, lasting, 0], true);
    // Samples of its own are no restart.
    if (Object.values(series).some((values) => "samples" in values)) return [fired];
    return [
      fired,
      test(`is quiet without it: ${when}`, [10 + lasting, 0, 0], false),
      test(`is quiet if it is a restart: ${when}`, [10, restart, lasting], false),
    ];
  });
  return { rule_files: [rulesFile], evaluation_interval: "30s", tests };
}
