import { beforeAll, expect, test } from "@jest/globals";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parse, stringify } from "yaml";
import { podMakers } from "../../../components/kubernetes/objects/pod-makers.ts";
import { occurrences } from "./invariants.ts";
import { unordered } from "./order.ts";
import { planOf, project } from "../../support/golden/plan.ts";
import type { Planned } from "../../support/golden/plan.ts";

const pods = {
  imagePullSecrets: ["registry-login"],
  priorityClassName: "data-stores",
  labels: { "example.com/team": "data" },
  annotations: { "example.com/mesh": "off" },
  serviceAccount: { annotations: { "eks.amazonaws.com/role-arn": "arn:aws:iam::1:role/backups" } },
};

const keys = ["imagePullSecrets", "priorityClassName", "serviceAccountName", "example.com/", "eks.amazonaws.com/"];

/** The places of an object that have something of the settings, each with its value. */
function given(value: unknown, at = ""): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return {};
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) =>
      keys.some((known) => key.startsWith(known))
        ? [[`${at}${key}`, inner]]
        : Object.entries(given(inner, `${at}${key}.`)),
    ),
  );
}

let resources: readonly Planned[];

beforeAll(async () => {
  ({ resources } = await planOf("production", {
    pods,
    cluster: { domain: "cluster.local.eu" },
    objectStore: { httpProxy: "http://10.1.2.3:3128", credentials: { inheritFromIAMRole: true } },
    operators: { certManager: { mode: "install" } },
  }));
});

test("every pod has what the settings give to all, as tests/golden/pods.yaml shows (npm run golden accepts a change)", () => {
  const file = path.join(project, "tests", "golden", "pods.yaml");
  const found = Object.fromEntries(
    resources
      .filter(({ type }) => podMakers.has(type) || type.endsWith(":ServiceAccount"))
      .map(({ type, name, inputs }) => [`${type.split(":").at(-1) ?? ""} ${name}`, given(inputs)] as const)
      .sort(([a], [b]) => a.localeCompare(b)),
  );
  if (process.env["UPDATE_GOLDEN"])
    writeFileSync(file, stringify(found, { lineWidth: 0, aliasDuplicateObjects: false }));
  expect(found).toEqual(parse(readFileSync(file, "utf8")));
  const makers = resources.filter(({ type }) => podMakers.has(type));
  const without = makers.filter(
    ({ inputs }) => !["registry-login", "data-stores"].every((text) => JSON.stringify(inputs).includes(text)),
  );
  // The pods of a Kafka cluster are those of its pools.
  expect(without.map(({ name }) => name)).toEqual([]);
});

test("pods are created after their accounts", async () => {
  const plan = await planOf("production");
  expect(unordered(plan, (later, first) => podMakers.has(later.type) && first.component === "pod-accounts")).toEqual(
    [],
  );
});

test("no DNS name has another domain than the cluster, in objects or in what the stores expose", async () => {
  const { outputs } = await planOf("production");
  for (const part of [resources, outputs]) {
    expect(new Set(JSON.stringify(part).match(/svc\.cluster[a-z.]*[a-z]/g))).toEqual(new Set(["svc.cluster.local.eu"]));
  }
  expect(occurrences(resources, "KUBERNETES_CLUSTER_DOMAIN")).toEqual([
    expect.stringMatching(/^Deployment cnpg-controller-manager\./),
  ]);
});

test("what copies backups goes through the proxy, and its policies lead there", () => {
  const withProxy = occurrences(resources, "http://10.1.2.3:3128").map((place) => place.split(".")[0]);
  expect(new Set(withProxy)).toEqual(
    new Set([
      "ObjectStore nx-postgresql",
      "Job nx-postgresql-store-check",
      "CronJob nx-postgresql-drill",
      ...["redis", "typesense"].flatMap((store) => [`CronJob nx-${store}-backup`, `CronJob nx-${store}-restore`]),
    ]),
  );
  const policies = [...new Set(occurrences(resources, "10.1.2.3/32").map((place) => place.split(".")[0]))];
  expect(policies.length).toBeGreaterThan(3);
  expect(policies.filter((policy) => !policy?.endsWith("-to-object-store"))).toEqual([]);
});

test("with a role in place of keys, no pod needs a Secret for the object store", () => {
  const store = resources.find(({ type }) => type.endsWith(":ObjectStore"));
  expect(store?.inputs).toMatchObject({ spec: { configuration: { s3Credentials: { inheritFromIAMRole: true } } } });
  expect(occurrences(resources, "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY")).toEqual([]);
  expect(occurrences(resources, "nx-object-store")).toEqual([]);
  expect(occurrences(resources, "/login").filter((place) => !place.startsWith("ConfigMap nx-redis."))).toEqual([]);
});
