import { readerRoles } from "../../contract/names.ts";
import { psql } from "../../contract/psql.ts";
import { captureInit } from "./endpoint.ts";

export const job = "nx-postgresql-cdc-init";

/** Names in the database that Debezium is configured with. */
export const capture = {
  role: readerRoles.capture,
  publication: "nx_cdc",
  slot: "nx_debezium",
  heartbeat: "select debezium.beat()",
  connected: "select debezium.free_slot()",
  signals: "debezium.signal",
} as const;

/** Of an empty database, as when the volumes of all servers are lost. */
const unprepared = `select 'the database is not prepared for change data capture: it is new, or its volumes were lost. Prepare it: '
  'kubectl delete job --namespace ${captureInit.namespace} ${job} && pulumi up --refresh --run-program'
  where to_regnamespace('debezium') is null`;

/** Prints the problems on the database's side, in a pod with a superuser's psql. */
export const databaseCheck = (database: string): string[] => [
  ...psql,
  `--dbname=${database}`,
  ...["--set=VERBOSITY=terse", "--set=ON_ERROR_STOP=1", `--command=${unprepared}`],
  "--command=call debezium.await_new_reader()",
  ...["--command=select * from debezium.problems()", "--command=call debezium.fail_on_problems()"],
];
