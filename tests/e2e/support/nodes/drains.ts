import { sql } from "../production/cluster.ts";
import { planned } from "../stack.ts";
import { drain } from "./nodes.ts";
import { redundant } from "./placement.ts";
import { Writers } from "./writers.ts";

/** The tests of an upgrade of the cluster. Like a provider, it waits for nothing but the disruption budgets. */
export function testDrains(order: readonly string[]): void {
  const writers = new Writers();

  beforeAll(async () => {
    await writers.deploy();
    await redundant();
  });
  afterAll(() => writers.remove());

  test.each(order)("the drain of %s ends", (node) => drain(node));

  test("afterwards no node has two pods of a quorum, a shard or a Deployment", redundant);

  test("no acknowledged write or change event is lost", async () => {
    expect(await writers.losses()).toEqual([]);
    expect(await sql("select * from debezium.lost_slot")).toBe("");
  });

  test("pulumi up has nothing to change", async () => {
    expect(await planned()).toEqual([]);
  });
}
