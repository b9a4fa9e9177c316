import { Writers } from "../support/nodes/writers.ts";
import { describeTlsSteps } from "../support/tls/steps.ts";

describeTlsSteps(new Writers(), ["typesense 8107"]);
