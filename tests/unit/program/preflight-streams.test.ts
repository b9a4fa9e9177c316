import { describe, expect, test } from "@jest/globals";
import { findings, matching, named } from "./preflight.ts";

describe("debezium.capture", () => {
  const job = (captured: string, succeeded = 1) =>
    named("batch/v1", "Job", "nx-persistent/nx-postgresql-cdc-init", {
      spec: { template: { spec: { containers: [{ name: "init", env: [{ name: "CAPTURED", value: captured }] }] } } },
      status: { succeeded },
    });
  const changed = (before: string, debezium: object, succeeded?: number) =>
    findings({ has: [job(before, succeeded)], plans: [job("any")], settings: { debezium } });

  test("may not lose a schema or a table by the way", async () => {
    expect(await changed("sale public.users", { capture: ["crm", "sale.orders", "public"] })).toEqual(
      matching(/^refused: debezium.capture: it no longer has sale,.*capture\[3\]=sale'`.*stopCapturing\[0\]=sale'`$/),
    );
  });

  test("loses what stopCapturing names, and what a failed Job has not begun to capture", async () => {
    expect(await changed("sale crm.notes", { capture: ["sale"], stopCapturing: ["crm"] })).toEqual([]);
    expect(await changed("sale salle", { capture: ["sale"] }, 0)).toEqual([]);
  });

  test("tells that the rows of an added schema get no events", async () => {
    expect(await changed("sale", { capture: ["sale", "sale.orders", "sales"] })).toEqual(
      matching(/^warning: .*rows that sales has/),
    );
  });
});

test("topics whose partitions may keep more than a broker's volume has get a warning", async () => {
  const topic = (config: object) => findings({ settings: { kafka: { topics: { raw: { partitions: 40, config } } } } });
  expect(await topic({})).toEqual(matching(/^warning: kafka.topics: .* 40Gi on each broker, whose volume has 10Gi/));
  expect(await topic({ "retention.bytes": 2 ** 28 })).toEqual([]);
  expect(await topic({ "cleanup.policy": "compact" })).toEqual([]);
});
