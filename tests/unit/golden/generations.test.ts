/** What an update with `rotation.generations` declares, and in which order. */
import { beforeAll, expect, test } from "@jest/globals";
import { someClients } from "../../../tools/pages/given-settings.ts";
import { componentsOf } from "../../support/golden/documents.ts";
import { planOf, type Plan } from "../../support/golden/plan.ts";
import { mockRunningLayer } from "../../support/golden/running-layer.ts";

const template = { metadata: { annotations: { "checksum/nx-seller-operator": "of generation 1" } } };
const observed = { StatefulSet: [{ metadata: { name: "nx-postgresql-primary" }, spec: { template } }] };

let plan: Plan;

beforeAll(async () => {
  mockRunningLayer(observed);
  plan = await planOf("staging", { clients: someClients, rotation: { generations: "2,3" } });
});

function before(resource: string): string[] {
  const found = new Set([`kubernetes:${resource}`]);
  for (const each of found) {
    for (const next of [...(plan.dependencies.get(each) ?? []), plan.parents.get(each) ?? ""]) found.add(next);
  }
  return [...found].slice(1).map((each) => each.replace(/.*:/, ""));
}

function dataOf(title: string): Record<string, string> {
  const objects = Object.assign({}, ...Object.values(componentsOf(plan.resources))) as Record<string, object>;
  const { data, stringData } = objects[title] as { data?: object; stringData?: { secret: object } };
  return (data ?? stringData?.secret) as Record<string, string>;
}

const appliers = [
  "Job nx-postgresql-generations",
  "Job nx-redis-logins",
  "Job nx-kafka-acls",
  "Deployment nx-typesense-keys",
];

test.each(["nx-shared-secret", "nx-client-reports"])("%s changes only when all stores accept its logins", (name) => {
  expect(before(`core/v1:Secret ${name}`)).toEqual(expect.arrayContaining([...appliers, "Job nx-kafka-scram-init"]));
});

test("the names in shared-config follow those in the Secret", () => {
  const names = { APP_ENV_POSTGRES_USERNAME: "nx_seller_operator.b", APP_ENV_KAFKA_SASL_USERNAME: "nx.staging.b" };
  expect(dataOf("ConfigMap nx-backend/shared-config")).toMatchObject(names);
  expect(dataOf("Secret nx-backend/nx-shared-secret")).toMatchObject(names);
  expect(dataOf("Secret nx-backend/nx-shared-secret")).not.toHaveProperty("APP_ENV_CACHE_REDIS_USERNAME");
  expect(before("core/v1:ConfigMap shared-config")).toContain("Secret nx-shared-secret");
});

test("the mark comes before the stores' logins, and the record for status after all changes", () => {
  expect(before("core/v1:Secret nx-redis-secret")).toContain("ConfigMap nx-rotation");
  expect(before("core/v1:ConfigMap nx-rotation-in-force")).toEqual(
    expect.arrayContaining([
      ...appliers,
      "Deployment nx-pgbouncer",
      "ConfigMap shared-config",
      "Secret nx-client-reports",
    ]),
  );
});

test("a client keeps its name in Redis, and its further logins have exactly its rights in Kafka", () => {
  expect(dataOf("Secret analytics/nx-client-reports")).toMatchObject({
    APP_ENV_POSTGRES_USERNAME: "reports.b",
    APP_ENV_KAFKA_SASL_USERNAME: "reports.b",
    APP_ENV_CACHE_REDIS_USERNAME: "reports",
  });
  const files = dataOf("ConfigMap nx-broker/nx-kafka");
  const rightsOf = (login: string) =>
    files["client-acls"]
      ?.split("\n")
      .flatMap((line) => (line.startsWith(`${login}\t`) ? line.slice(login.length) : []));
  expect(rightsOf("reports.b")).toContain("\tPREFIXED\tGROUP\treports.\tREAD");
  for (const login of ["reports.a", "reports.b"]) expect(rightsOf(login)).toEqual(rightsOf("reports"));
  expect(files["unrestricted-users"]).toBe("nx.staging\nnx.staging.a\nnx.staging.b\nnx.debezium\n");
});

test("the new password of the application's role restarts no primary", () => {
  const primary = plan.resources.find(
    ({ type, name }) => type.endsWith(":StatefulSet") && name === "nx-postgresql-primary",
  );
  expect(primary?.inputs).toMatchObject({ spec: { template } });
});
