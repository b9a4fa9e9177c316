import { expect, test } from "@jest/globals";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { sectionOfAlert } from "../../../components/contract/problems/index.ts";
import { dashboard, panels } from "../../../tools/pages/dashboards.ts";
import type { DashboardName } from "../../../tools/pages/dashboards.ts";
import { alerts, monitoringPage } from "../../../tools/pages/monitoring.ts";
import { cases } from "../../alerts/cases.ts";
import { leadsSomewhere } from "../../releases/links.ts";
import { expectPage } from "./page.ts";

const project = path.resolve(import.meta.dirname, "../../..");

test("docs/monitoring.md lists every alert (npm run docs regenerates it)", () => {
  expectPage("monitoring.md", monitoringPage);
});

test.each(Object.keys(panels) as DashboardName[])(
  "the dashboard %s is as generated (npm run docs/ writes it)",
  (name) => {
    const file = path.join(project, "components/layer/monitoring/dashboards", `${name}.json`);
    if (process.env["UPDATE_GOLDEN"]) writeFileSync(file, dashboard(name));
    expect(existsSync(file) && readFileSync(file, "utf8")).toBe(dashboard(name));
  },
);

test.each(Object.keys(panels) as DashboardName[])(
  "no panel of the dashboard %s covers another, or is cut off",
  (name) => {
    const { panels: drawn } = JSON.parse(dashboard(name)) as {
      panels: { gridPos: Record<"x" | "y" | "w" | "h", number> }[];
    };
    const cells = drawn.flatMap(({ gridPos: { x, y, w, h } }) => {
      expect(x + w).toBeLessThanOrEqual(24);
      return Array.from(
        { length: w * h },
        (_, cell) => `${String(x + (cell % w))},${String(y + Math.floor(cell / w))}`,
      );
    });
    expect(new Set(cells).size).toBe(cells.length);
  },
);

// The tier `linters` has promtool evaluate each case, so an expression that cannot fire, or that always fires, fails there.
test("every alert on the page has a case that fires it", () => {
  const firing = cases.filter(({ fires = true }) => fires).map(({ alert }) => alert);
  expect(
    alerts()
      .map(({ name }) => name)
      .filter((name) => !firing.includes(name)),
  ).toEqual([]);
});

test("every alert links to a section of the runbook", () => {
  const links = alerts().map(({ name }) => `docs/on-call.md#${sectionOfAlert(name)}`);
  expect(links.filter((link) => !leadsSomewhere(project, link))).toEqual([]);
});
