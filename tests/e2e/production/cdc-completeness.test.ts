import { describeCompleteness } from "../support/completeness/suite.ts";
import { eventually } from "../../support/eventually.ts";
import { deleteByForce, isWhole, primaryPod, sql } from "../support/production/cluster.ts";

const patience = { timeout: 420, interval: 3 };

async function failOver(): Promise<void> {
  await eventually(isWhole, patience);
  const former = await primaryPod();
  await deleteByForce(former);
  await eventually(async () => (await primaryPod()).name !== former.name, patience);
}

describeCompleteness({ sql, losePrimary: failOver, hasOldDebezium: false });
