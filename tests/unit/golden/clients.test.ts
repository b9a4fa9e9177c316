import { beforeAll, expect, test } from "@jest/globals";
import { readFormer } from "../../../components/ownership/adoption.ts";
import { someClients } from "../../../tools/pages/given-settings.ts";
import { clusterOf } from "./adoption.ts";
import { componentsOf } from "../../support/golden/documents.ts";
import { comparedWithGolden } from "../../support/golden/files.ts";
import { occurrences, podsIn, shortcomings } from "./invariants.ts";
import { planOf, type Plan } from "../../support/golden/plan.ts";

let plan: Plan;

beforeAll(async () => {
  plan = await planOf("production", {
    clients: someClients,
    postgresql: {
      maxConnections: 150,
      parameters: { max_wal_size: "4GB", lock_timeout: "5s" },
      extensions: ["vector"],
    },
    redis: { config: { "notify-keyspace-events": "Ex" } },
    kafka: { config: { "offsets.retention.minutes": 20_160 }, resources: { limits: { cpu: "none" } } },
  });
});

test("a client and parameters add to production what tests/golden has (npm run golden accepts a change)", () => {
  const { expected, planned } = comparedWithGolden("production-clients", componentsOf(plan.resources));
  expect(planned).toEqual(expected);
});

test("their pods are restricted, and their passwords are only in Secrets, where a takeover finds them", async () => {
  const { resources } = plan;
  expect(podsIn(resources).flatMap(({ pod }) => shortcomings(pod))).toEqual([]);
  expect(occurrences(resources, "generated-nx-").filter((place) => !/^(Secret|RandomPassword) /.test(place))).toEqual(
    [],
  );
  const passwords = resources.map(({ name }) => name).filter((name) => name.endsWith("-reports-password"));
  const { password } = await readFormer(clusterOf(resources));
  expect(passwords).toHaveLength(4);
  expect(passwords.map(password)).toEqual(passwords.map((name) => `generated-${name}`));
});

test("a new client's Secret waits for its logins, and the servers for the trials", () => {
  expect(plan.waits.get("kubernetes:core/v1:Secret nx-client-reports")).toEqual(
    expect.arrayContaining(["nx-postgresql-logins", "nx-redis-logins", "KafkaUser-reports", "nx-typesense-keys"]),
  );
  for (const store of ["PostgresqlOnCloudNativePg nx-postgresql", "Redis nx-redis", "StrimziKafka nx-kafka"])
    expect(plan.waits.get(`bana:data:${store}`)).toContain(`${store.split(" ")[1] ?? ""}-trial`);
});
