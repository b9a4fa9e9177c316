import { expect, test } from "@jest/globals";
import { planOf } from "../../support/golden/plan.ts";
import { unordered } from "./order.ts";

test("PgBouncer restarts for a new output format, and only after the primary has it", async () => {
  const plan = await planOf("staging", { postgresql: { parameters: { intervalstyle: "iso_8601" } } });
  const pooler = plan.resources.find(({ type, name }) => type.endsWith(":Deployment") && name === "nx-pgbouncer");
  expect(JSON.stringify(pooler?.inputs)).toContain('"checksum/formats"');
  const late = unordered(
    plan,
    (later, { type, name }) => later === pooler && type.endsWith(":StatefulSet") && name === "nx-postgresql-primary",
  );
  expect(late).toEqual([]);
});
