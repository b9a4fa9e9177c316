import { Writers } from "./support/nodes/writers.ts";
import { primary, sql } from "./support/postgresql.ts";
import { describeRequiredTls } from "./support/tls/required.ts";

describeRequiredTls(new Writers((statements) => sql(primary, statements)), 5);
