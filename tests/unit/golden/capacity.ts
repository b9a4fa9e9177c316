import { beforeAll, test } from "@jest/globals";
import { poolsOf } from "../../../components/layer/capacity/pools.ts";
import { workloadsOf } from "../../../components/layer/capacity/workloads.ts";
import { summary } from "../../../tools/pages/capacity.ts";
import { introduction } from "../../../tools/pages/introduction.ts";
import { readSettings } from "../../../components/settings/index.ts";
import { expectPage } from "../pages/page.ts";
import { configurationOf, planOf, withManifests } from "../../support/golden/plan.ts";

/** The stacks of docs/capacity.md, in its order. */
type Stack = "staging" | "production";

/** The parts of the page: the introduction, then one a stack. */
const partsOf = (text: string) => text.split(/^(?=## )/m);

/** The test that the stack's section of docs/capacity.md is current. */
export function describeCapacity(stack: Stack): void {
  let section: string;

  beforeAll(async () => {
    const { nodePools } = readSettings("bana-data-layer", withManifests(configurationOf(stack)));
    section = `${summary(stack, poolsOf(workloadsOf((await planOf(stack)).resources), nodePools))}\n`;
  });

  test(`docs/capacity.md has stack ${stack} (npm run docs regenerates it)`, () => {
    expectPage("capacity.md", (now) => {
      const [, ...sections] = partsOf(now);
      const others = sections.filter((each) => !each.startsWith(`## Stack ${stack}\n`));
      const current = stack === "staging" ? [section, ...others] : [...others, section];
      return `${introduction("capacity.md")}\n${current.map((each) => each.trimEnd()).join("\n\n")}\n`;
    });
  });
}
