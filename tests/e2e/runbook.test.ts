import { describeRunbook } from "./support/runbook.ts";

describeRunbook("Staging");
