import { describeCompleteness } from "./support/completeness/suite.ts";
import { replacePod } from "./support/kubernetes.ts";
import { primary, sql } from "./support/postgresql.ts";

describeCompleteness({
  sql: (statements) => sql(primary, statements),
  losePrimary: () => replacePod(primary),
  hasOldDebezium: true,
});
