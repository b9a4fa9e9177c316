import { expect, test } from "@jest/globals";
import { describeCapacity } from "./capacity.ts";
import { leadsToStore, unordered } from "./order.ts";
import { planOf, type Planned } from "../../support/golden/plan.ts";
import { describeStack } from "./stack.ts";

describeStack("production");
describeCapacity("production");

test.each(["cnpg-controller-manager", "barman-cloud"])(
  "objects of %s are deleted before it, also if their component stays",
  async (operator) => {
    const plan = { ...(await planOf("production")), parents: new Map<string, string>() };
    expect(
      unordered(
        plan,
        (later, { type, name }) =>
          later.type.includes(".cnpg.io/") && type.endsWith(":Deployment") && name === operator,
      ),
    ).toEqual([]);
  },
);

test("Kafka is created after the pools of its nodes, and deleted before them", async () => {
  const { resources, waits } = await planOf("production");
  const pools = resources.filter(({ type }) => type.endsWith(":KafkaNodePool")).map(({ name }) => name);
  expect(pools).toHaveLength(2);
  expect(waits.get("kubernetes:kafka.strimzi.io/v1:Kafka Kafka-nx")).toEqual(expect.arrayContaining(pools));
});

test("the ways to the object store change after its check, and before PostgreSQL uses them", async () => {
  const plan = await planOf("production");
  const isCheck = ({ type, name }: Planned) => type.endsWith(":Job") && name === "nx-postgresql-store-check";
  expect(unordered(plan, (later, first) => leadsToStore(later) && isCheck(first))).toEqual([]);
  const usesStore = ({ type }: Planned) => /:(Cluster|ObjectStore|CronJob)$/.test(type);
  expect(unordered(plan, (later, first) => usesStore(later) && leadsToStore(first))).toEqual([]);
});
