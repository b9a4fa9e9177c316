import { describe, expect, test } from "@jest/globals";
import type { Finding } from "../../../../components/kubernetes/client/finding.ts";
import { commonLabels } from "../../../../components/contract/names.ts";
import { checkRemovals, groupOf, refusal } from "../../../../components/layer/operators/removal.ts";
import { checkInstalls } from "../../../../components/layer/operators/second-install.ts";
import { settingsSchema } from "../../../../components/settings/schema.ts";
import { clusterWith } from "../../../support/mock-cluster.ts";
import type { TestObject } from "../../../support/mock-cluster.ts";

const deployment = (namespace: string, name: string, labels: Readonly<Record<string, string>>): TestObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { namespace, name, labels },
});

const definition = (group: string, kind: string): TestObject => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${kind.toLowerCase()}s.${group}` },
  spec: { group, names: { kind, plural: `${kind.toLowerCase()}s` }, versions: [{ name: "v1", served: true }] },
});

const object = (
  apiVersion: string,
  kind: string,
  title: string,
  labels: TestObject["metadata"]["labels"] = commonLabels,
) => {
  const [namespace = "", name = ""] = title.split("/");
  return { apiVersion, kind, metadata: { namespace, name, labels } };
};

/** What is in a cluster in which this program has installed the operators of PostgreSQL and cert-manager. */
const installed = [
  deployment("cnpg-system", "cnpg-controller-manager", commonLabels),
  deployment("cnpg-system", "barman-cloud", commonLabels),
  deployment("cert-manager", "cert-manager", commonLabels),
  definition("postgresql.cnpg.io", "Cluster"),
  definition("barmancloud.cnpg.io", "ObjectStore"),
  definition("cert-manager.io", "Certificate"),
];

const database = object("postgresql.cnpg.io/v1", "Cluster", "nx-persistent/nx-postgresql");
const store = object("barmancloud.cnpg.io/v1", "ObjectStore", "nx-persistent/nx-postgresql");

const removals = (settings: Parameters<typeof checkRemovals>[1], ...objects: readonly TestObject[]) =>
  checkRemovals(clusterWith([...installed, ...objects]), settings);

const textsOf = (findings: readonly Finding[]) => findings.map(({ level, text }) => `${level}: ${text}`);

const settingsWith = (given: object) =>
  settingsSchema.parse({
    cluster: { context: "any" },
    objectStore: { bucket: "backups", credentials: { secret: "login" } },
    ...given,
  });

const byOthers = settingsWith({
  postgresql: { implementation: "cloudnative-pg" },
  operators: { cloudNativePg: { mode: "existing", namespace: "postgres" }, barmanCloud: { mode: "existing" } },
});
const withoutBackups = settingsWith({
  postgresql: { implementation: "cloudnative-pg", backup: { enabled: false } },
  objectStore: {},
});

describe("an update that removes an operator", () => {
  test("is refused while its objects exist, which the message names", async () => {
    expect(textsOf(await removals(byOthers, database, store))).toEqual([
      expect.stringMatching(
        /^refused: cnpg-controller-manager cannot be deleted while these objects exist: Cluster nx-persistent\/nx-postgresql\. /,
      ),
      expect.stringMatching(/^refused: barman-cloud cannot be deleted .* ObjectStore nx-persistent\/nx-postgresql\. /),
    ]);
  });

  test("may delete its own objects with it, but not those of others", async () => {
    expect(await removals(withoutBackups, database, store)).toEqual([]);
    const foreign = object("barmancloud.cnpg.io/v1", "ObjectStore", "other/store", {});
    expect(textsOf(await removals(withoutBackups, database, store, foreign))).toEqual([
      expect.stringMatching(
        /^refused: barman-cloud cannot be deleted while these objects exist: ObjectStore other\/store\./,
      ),
    ]);
  });

  test("may delete cert-manager with the plugin's certificates when they come from files, but not those of others", async () => {
    const certificate = object("cert-manager.io/v1", "Certificate", "cnpg-system/barman-cloud-server");
    const onFiles = settingsWith({
      postgresql: { implementation: "cloudnative-pg" },
      operators: { barmanCloud: { certificates: "folder" } },
    });
    expect(await removals(onFiles, database, certificate)).toEqual([]);
    const foreign = object("cert-manager.io/v1", "Certificate", "shop/web", {});
    expect(textsOf(await removals(onFiles, certificate, foreign))).toEqual([
      expect.stringMatching(
        /^refused: cert-manager cannot be deleted while these objects exist: Certificate shop\/web\./,
      ),
    ]);
  });

  test("is accepted without objects, or if somebody else made the operator", async () => {
    expect(await removals(byOthers)).toEqual([]);
    const foreign = [deployment("cnpg-system", "cnpg-controller-manager", {}), ...installed.slice(3), database];
    expect(await checkRemovals(clusterWith(foreign), byOthers)).toEqual([]);
  });

  test("does not happen if nobody knows whether objects need it: a preview only says so", async () => {
    const cluster = clusterWith([...installed, database], /customresourcedefinitions|postgresql\.cnpg\.io/);
    expect(textsOf(await checkRemovals(cluster, byOthers))).toEqual([
      expect.stringMatching(/^error: cnpg-controller-manager would be deleted\. This user may not read/),
      expect.stringMatching(/^error: barman-cloud would be deleted/),
      expect.stringMatching(/^error: cert-manager would be deleted/),
    ]);
  });
});

describe("an operator that somebody else has installed", () => {
  const settings = (operators: object) => settingsWith({ postgresql: { implementation: "cloudnative-pg" }, operators });
  const byHelm = deployment("databases", "cnpg-cloudnative-pg", { "app.kubernetes.io/name": "cloudnative-pg" });

  test("is not installed again, whatever its name and namespace, and the message has the commands to use it", async () => {
    expect(textsOf(await checkInstalls(clusterWith([byHelm]), settings({})))).toEqual([
      expect.stringMatching(
        /^refused: CloudNativePG runs already, .* Deployment databases\/cnpg-cloudnative-pg\..*operators\.cloudNativePg\.mode existing` and .*barmanCloud\.mode existing` and .*cloudNativePg\.namespace databases`/,
      ),
    ]);
    const certManager = deployment("cert-manager", "cert-manager", {});
    expect(await checkInstalls(clusterWith([certManager]), settings({}))).toEqual([]);
    expect(
      textsOf(await checkInstalls(clusterWith([certManager]), settings({ certManager: { mode: "install" } }))),
    ).toEqual([expect.stringMatching(/^refused: cert-manager runs already, and somebody else has installed it/)]);
  });

  test("beside one of ours is left alone: both have run before", async () => {
    expect(await checkInstalls(clusterWith([...installed, byHelm]), settings({}))).toEqual([]);
  });
});

test.each([
  ["cnpg-controller-manager", "postgresql.cnpg.io"],
  ["barman-cloud", "barmancloud.cnpg.io"],
  ["cert-manager-webhook", "cert-manager.io"],
  ["challenges.acme.cert-manager.io", "cert-manager.io"],
])("%s is kept while there are objects of %s", (name, group) => {
  expect(groupOf(name)).toBe(group);
});

test("a refused removal names five objects and the number of the others", () => {
  const objects = Array.from({ length: 7 }, (_, index) => ({ title: `Cluster a/${String(index)}` }));
  expect(refusal("cnpg-controller-manager", objects)).toMatch(/Cluster a\/4, 2 more/);
});
