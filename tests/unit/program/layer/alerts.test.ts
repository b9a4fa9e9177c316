import { expect, test } from "@jest/globals";
import { cases } from "../../../alerts/cases.ts";
import { ruleTests } from "../../../alerts/rule-tests.ts";
import { settingsOf, stackNames } from "../../../alerts/stacks.ts";
import { alertsOf } from "../../../../components/layer/monitoring/alerts/rules.ts";

const stacks = stackNames.map((stack) => ({ stack, alerts: alertsOf(settingsOf(stack)) }));

/** Whether each test of an expression expects its alert to fire. `npm test` has promtool run them. */
const outcomes = new Map<string, readonly boolean[]>();
for (const { stack, alerts } of stacks) {
  for (const alert of alerts) {
    const given = cases.filter((each) => each.stack === stack && each.alert === alert.name);
    const { tests } = ruleTests("rules.yaml", alert, given);
    const fires = tests
      .flatMap((each) => each.promql_expr_test.flatMap((one) => one.exp_samples))
      .map(({ value }) => value === 1);
    outcomes.set(alert.expr, [...(outcomes.get(alert.expr) ?? []), ...fires]);
  }
}

// The other stacks differ from these only in names.
test.each(stacks.slice(0, 2))(
  "every alert of stack $stack has a case that fires it, and one that must not",
  ({ alerts }) => {
    const without = alerts.filter(({ expr }) => {
      const fires = outcomes.get(expr) ?? [];
      return !fires.includes(true) || !fires.includes(false);
    });
    expect(alerts.length).toBeGreaterThan(15);
    expect(without.map(({ name }) => name)).toEqual([]);
  },
);

test("every case belongs to an alert of its stack", () => {
  const unknown = cases.filter(
    ({ stack, alert }) =>
      !stacks.some((each) => each.stack === stack && each.alerts.some(({ name }) => name === alert)),
  );
  expect(unknown).toEqual([]);
});
