/** After a failure Pulumi starts no further step, so nothing that carries a new password may wait for a rollout or a Job. */
import { beforeAll, expect, test } from "@jest/globals";
import { someClients } from "../../../tools/pages/given-settings.ts";
import { planOf, type Plan } from "../../support/golden/plan.ts";
import { mockRunningLayer } from "../../support/golden/running-layer.ts";

const running = (name: string) => ({ metadata: { name }, status: { readyReplicas: 3 } });
const template = { metadata: { annotations: { "checksum/user-reports": "of the former password" } } };
const observed = {
  StatefulSet: ["nx-kafka", "nx-postgresql-primary"].map(running),
  Job: ["nx-postgresql-reconcile", "nx-kafka-scram-init"].map((name) => ({ metadata: { name }, spec: { template } })),
};

let plan: Plan;

beforeAll(async () => {
  mockRunningLayer(observed);
  const collections = { brands: { documents: "sale.brands", fields: [{ name: "title", type: "string" }] } };
  const kafka = { enforceClientRights: true };
  plan = await planOf("staging", { clients: someClients, kafka, search: { collections } });
});

function workloadsBefore(resource: string): string[] {
  expect(plan.dependencies.has(resource)).toBe(true);
  const found = new Set([resource]);
  for (const each of found) {
    for (const next of [...(plan.dependencies.get(each) ?? []), plan.parents.get(each) ?? ""]) found.add(next);
  }
  // The trials come before every store's objects, so a failed trial stops the update before any password has changed.
  return [...found].slice(1).filter((each) => /:(StatefulSet|Deployment|Job) /.test(each) && !each.endsWith("-trial"));
}

test.each([
  "core/v1:Secret nx-shared-secret",
  "core/v1:Secret nx-client-reports",
  "core/v1:Secret nx-postgresql-app-secret",
  "core/v1:Secret nx-redis-secret",
  "core/v1:Secret nx-typesense-keys",
  "core/v1:Secret nx-typesense-secret",
  "apps/v1:StatefulSet nx-typesense",
  "apps/v1:Deployment nx-pgbouncer",
  "batch/v1:Job nx-postgresql-logins",
  "batch/v1:Job nx-kafka-scram-init",
])("in a rotation, %s waits for no workload", (resource) => {
  expect(workloadsBefore(`kubernetes:${resource}`)).toEqual([]);
});

test("the search workers' password changes in PostgreSQL and in their Secret only when nothing else holds up their new pods", () => {
  const job = "kubernetes:batch/v1:Job nx-postgresql-search-init";
  const untilJobEnds = [job, ...workloadsBefore(job)].sort();
  expect(untilJobEnds).toContain("kubernetes:apps/v1:StatefulSet nx-typesense");
  expect(workloadsBefore("kubernetes:apps/v1:Deployment nx-search-worker").sort()).toEqual(untilJobEnds);
  expect(workloadsBefore("kubernetes:core/v1:Secret nx-search-worker-postgresql-secret")).toContain(job);
});

test("the clients' rights still wait for the Jobs that grant on the same tables", () => {
  expect(workloadsBefore("kubernetes:batch/v1:Job nx-postgresql-reconcile")).toContain(
    "kubernetes:batch/v1:Job nx-postgresql-cdc-init",
  );
});

test("Kafka's ACLs wait until all brokers have the authorizer", () => {
  expect(workloadsBefore("kubernetes:batch/v1:Job nx-kafka-acls")).toContain("kubernetes:apps/v1:StatefulSet nx-kafka");
});
