import { beforeAll, expect, test } from "@jest/globals";
import { createHash } from "node:crypto";
import { clusterOf } from "./adoption.ts";
import { occurrences } from "./invariants.ts";
import { planOf } from "../../support/golden/plan.ts";
import type { Planned } from "../../support/golden/plan.ts";

/** By Secret. Somebody has made them up. */
const passwords = {
  "nx-postgresql-superuser-secret": { password: "SuperStaging2024" },
  "nx-postgresql-app-secret": { password: "Seller#Operator/7" },
  "nx-postgresql-replication-secret": { password: "Repl4Staging" },
  "nx-postgresql-cdc-secret": { password: "Capture4Staging" },
  "nx-postgresql-metrics-secret": { password: "Metrics4Staging" },
  "nx-redis-secret": { REDIS_PASSWORD: "Redis4Staging" },
  "nx-redis-metrics-secret": { password: "RedisMetrics4Staging" },
  "nx-kafka-user-nx.staging": { password: "Kafka4Staging" },
  "nx-kafka-user-nx.debezium": { password: "Debezium4Staging" },
  "nx-typesense-secret": { TYPESENSE_API_KEY: "Typesense4Staging" },
};

const planned = (kind: string, name: string, content: object): Planned => ({
  type: `kubernetes:core/v1:${kind}`,
  name,
  component: "",
  inputs: { apiVersion: "v1", kind, metadata: { name, namespace: "nx-persistent" }, ...content },
});

let resources: readonly Planned[];

beforeAll(async () => {
  const cluster = clusterOf([
    planned("ConfigMap", "nx-data-layer", { data: { state: "former", stack: "bana-data-layer/staging" } }),
    ...Object.entries(passwords).map(([name, stringData]) => planned("Secret", name, { stringData })),
  ]);
  const additions = {
    cluster: { takeOver: "former" },
    monitoring: { namespace: "monitoring", discovery: "annotations" },
  };
  ({ resources } = await planOf("staging", additions, cluster));
});

const secrets = /^(Secret|RandomPassword) /;

test.each(Object.entries(passwords))("the password in %s cannot be guessed from what is no Secret", (_, values) => {
  const [password = ""] = Object.values(values);
  expect(occurrences(resources, password)).not.toEqual([]);
  for (const algorithm of ["md5", "sha1", "sha256", "sha512"]) {
    const digest = createHash(algorithm).update(password).digest("hex");
    expect(occurrences(resources, digest).filter((place) => !secrets.test(place))).toEqual([]);
  }
});

test("Redis gets the SHA-256 of the exporters' password, in a Secret", () => {
  const digest = createHash("sha256").update(passwords["nx-redis-metrics-secret"].password).digest("hex");
  expect(occurrences(resources, `#${digest} `).map((place) => place.split(".")[0])).toEqual(["Secret nx-redis-secret"]);
});
