import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { stringify } from "yaml";
import { alertsOf, rulesOf } from "../../components/layer/monitoring/alerts/rules.ts";
import { dashboard, type DashboardName, panels } from "../../tools/pages/dashboards.ts";
import { cases } from "./cases.ts";
import { ruleTests } from "./rule-tests.ts";
import { settingsOf, stackNames } from "./stacks.ts";

/** The expressions of the dashboards as rules, so that promtool parses them too. Their variables choose cluster `b`. */
function dashboardRules() {
  const expressions = (Object.keys(panels) as DashboardName[]).flatMap((name) => {
    const json = dashboard(name).replaceAll("${cluster}", "b").replaceAll("${prometheus}", ".*");
    const drawn = JSON.parse(json) as { panels: { targets: { expr: string }[] }[] };
    return drawn.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
  });
  const rules = expressions.map((expr, index) => ({ record: `panel_${String(index)}`, expr }));
  return { groups: [{ name: "dashboards", rules }] };
}

/** The first panel is "PostgreSQL has a primary". */
const chosenCluster = {
  name: "dashboards show only the chosen cluster",
  input_series: [
    { series: 'pg_up{namespace="nx-persistent", cluster="a"}', values: "1x5" },
    { series: 'pg_up{namespace="nx-persistent", cluster="b"}', values: "0x5" },
  ],
  promql_expr_test: [{ expr: "panel_0", eval_time: "2m", exp_samples: [{ labels: 'panel_0{cluster="b"}', value: 0 }] }],
};

/**
 * Writes the rules and tests of each alert of each stack, in files of their own: promtool evaluates all rules of a file in each test.
 * Returns the files with tests, for `promtool test rules`.
 */
export function writeRuleTests(folder: string): readonly string[] {
  mkdirSync(folder, { recursive: true });
  const write = (name: string, content: unknown) => {
    const file = path.join(folder, name);
    writeFileSync(file, stringify(content, { lineWidth: 0 }));
    return file;
  };
  const dashboards = write("dashboards.yaml", dashboardRules());
  const parsed = write("dashboards.test.yaml", { rule_files: [dashboards], tests: [chosenCluster] });
  const written = stackNames.flatMap((stack) => {
    const settings = settingsOf(stack);
    const { groups } = rulesOf(settings);
    return alertsOf(settings).flatMap((alert) => {
      const ofAlert = cases.filter((each) => each.stack === stack && each.alert === alert.name);
      if (ofAlert.length === 0) return [];
      const rules = groups.flatMap((group) => group.rules).filter((rule) => rule.alert === alert.name);
      const file = write(`${stack}-${alert.name}.yaml`, { groups: [{ name: alert.name, rules }] });
      return [write(`${stack}-${alert.name}.test.yaml`, ruleTests(file, alert, ofAlert))];
    });
  });
  return [parsed, ...written];
}
