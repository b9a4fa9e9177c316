import { primary, sql } from "./support/postgresql.ts";
import { describeServerParameters } from "./support/server-parameters.ts";

describeServerParameters("StatefulSet nx-persistent/nx-postgresql-primary restarts its only pod", (statements) =>
  sql(primary, statements),
);
