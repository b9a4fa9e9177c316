import { Writers } from "./support/nodes/writers.ts";
import { primary, sql } from "./support/postgresql.ts";
import { describeTlsSteps } from "./support/tls/steps.ts";

describeTlsSteps(new Writers((statements) => sql(primary, statements)), []);
