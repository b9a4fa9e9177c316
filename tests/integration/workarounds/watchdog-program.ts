/** Runs the check of PostgreSQL's watchdog through Pulumi's Automation API, and prints what each operation did. */
import * as pulumi from "@pulumi/pulumi";
import type { ObservedObjects } from "../../../components/kubernetes/update/repairs.ts";
import { checkReadiness } from "../../../components/stores/postgresql/cloudnative-pg/watchdog/readiness.ts";
import { clusterAnswering } from "../../support/mock-cluster.ts";

const withReady = (readyReplicas: number): ObservedObjects => ({
  Deployment: [
    { metadata: { name: "nx-postgresql-watchdog" }, status: { replicas: 2, updatedReplicas: 2, readyReplicas } },
  ],
});

let hasChecked = false;
// In this cluster the watchdog is missing, so each check ends with a warning.
const api = clusterAnswering(() => {
  hasChecked = true;
  return Promise.resolve({ status: 404, body: "" });
});
const programOf = (observed: ObservedObjects, podChecksum: string) => () =>
  Promise.resolve(checkReadiness({ api, observed, podChecksum }, {}));
const stack = await pulumi.automation.LocalWorkspace.createStack({
  projectName: "watchdog",
  stackName: "check",
  program: () => Promise.resolve(),
});

async function outcomeOf(operation: "up" | "preview", program: () => Promise<void>) {
  hasChecked = false;
  const result = await stack[operation]({ program });
  const changes = "summary" in result ? result.summary.resourceChanges : result.changeSummary;
  return { hasChecked, changes: Object.keys(changes ?? {}).filter((change) => change !== "same") };
}

const outcomes = {
  first: await outcomeOf("up", programOf({ Deployment: [] }, "a")),
  unchanged: await outcomeOf("up", programOf(withReady(1), "a")),
  unlisted: await outcomeOf("up", programOf({}, "a")),
  unreadyPreview: await outcomeOf("preview", programOf(withReady(0), "a")),
  unready: await outcomeOf("up", programOf(withReady(0), "a")),
  changed: await outcomeOf("up", programOf(withReady(2), "b")),
  formerVersion: await outcomeOf("up", () => Promise.resolve()),
};
process.stdout.write(`\n${JSON.stringify(outcomes)}`, () => process.exit());
