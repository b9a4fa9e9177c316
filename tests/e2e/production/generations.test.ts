import { eventually } from "../../support/eventually.ts";
import { describeGenerations } from "../support/generations.ts";
import { archiveAll, primaryOf, reportOn } from "../support/production/backups.ts";
import { sql } from "../support/production/cluster.ts";
import { configure, pulumi } from "../support/stack.ts";

const [original, recovered] = ["nx-postgresql", "nx-postgresql-b"];
let target: string;

describeGenerations({
  name: "a recovery to the time of generation 2",
  async prepare() {
    await eventually(async () => (await reportOn(original))?.first !== undefined, { timeout: 180 });
    target = await sql(`select to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
  },
  async run() {
    await archiveAll(await primaryOf(original));
    await configure(`postgresql.recovery.${recovered}.from`, original);
    await configure(`postgresql.recovery.${recovered}.targetTime`, target);
    await pulumi("up", "--yes", "--skip-preview");
    await configure("postgresql.active", recovered);
    await pulumi("up", "--yes", "--skip-preview");
  },
});
