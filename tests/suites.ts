/** The end-to-end suites. Each gets a new cluster, needs no other suite, and should take at most 25 minutes on two cores. */
import { localSuites } from "./suites/local.ts";
import { productionSuites } from "./suites/production.ts";

export { policyTests, type Suite } from "./suites/suite.ts";

export const suites = [...localSuites, ...productionSuites];

export const runnableSuites = () => suites.filter(({ needs }) => needs === undefined || needs in process.env);
