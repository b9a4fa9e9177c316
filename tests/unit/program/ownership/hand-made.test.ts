import { expect, jest, test } from "@jest/globals";
import type { ClusterApi } from "../../../../components/kubernetes/client/api.ts";
import { log } from "../../../../components/contract/messages.ts";
import { warningOfFormerTools } from "../../../../components/ownership/hand-made/former-tools.ts";
import { refusalOfSelectors } from "../../../../components/ownership/hand-made/labels.ts";
import { readHandMade } from "../../../../components/ownership/hand-made/read.ts";
import { clusterWith, type TestObject } from "../../../support/mock-cluster.ts";
import { named, settingsWith } from "../../../support/preflight.ts";

const primary = (matchLabels: object = { app: "primary" }) =>
  named("apps/v1", "StatefulSet", "nx-persistent/nx-postgresql-primary", {
    spec: {
      selector: { matchLabels },
      template: {
        spec: { containers: [{ name: "postgresql", volumeMounts: [{ name: "data", mountPath: "/data" }] }] },
      },
      volumeClaimTemplates: [{ metadata: { name: "data" } }],
    },
  });

const secret = (place: string, key: string, text: string) =>
  named("v1", "Secret", place, { data: { [key]: Buffer.from(text).toString("base64") } });
const login = secret("nx-persistent/nx-postgresql-app-secret", "password", "now");

/** What refuses the takeover of a primary whose psql answers in this way; "" if nothing does. */
async function refusal(psql: string | Error, ...others: readonly TestObject[]): Promise<string> {
  const execute: ClusterApi["execute"] = (_, { argv }) =>
    argv.includes("psql") && psql instanceof Error ? Promise.reject(psql) : Promise.resolve(String(psql));
  const api = Object.assign(clusterWith([primary(), login, ...others]), { execute });
  const inStatefulSets = { "nx-postgresql-primary": true, "nx-kafka": true };
  return readHandMade(api, {
    inStatefulSets,
    kafkaUser: "any",
    captureSlot: "any",
    debezium: settingsWith({}).debezium,
    maxConnections: 100,
  }).then(() => "", String);
}

test.each([
  ["t|100\n", /^$/],
  ["t|300\n", /allows 300 connections.*postgresql.maxConnections 300/],
  ["f|100\n", /`alter role postgres superuser login`/],
  [new Error('FATAL:  role "postgres" does not exist'), /`create role postgres superuser login`/],
])("a primary that answers %p", async (answer, expected) => {
  expect(await refusal(answer)).toMatch(expected);
});

test("a primary that cannot be asked is taken over, with a warning that says what was not checked", async () => {
  const warn = jest.spyOn(log, "warn").mockResolvedValue();
  expect(await refusal(new Error("fe_sendauth: no password supplied"))).toBe("");
  expect(warn).toHaveBeenCalledWith(expect.stringMatching(/no password supplied.*superuser postgres.*100 connections/));
  warn.mockRestore();
});

test("a password that the applications have with another value is refused, and a copy elsewhere does not count", async () => {
  const shared = (text: string) => secret("nx-backend/nx-shared-secret", "APP_ENV_POSTGRES_PASSWORD", text);
  expect(await refusal("t|100", shared("former"))).toContain("has two values");
  const copies = ["nx-app", "nx-internal"].map((each) =>
    secret(`${each}/nx-postgresql-app-secret`, "password", "former"),
  );
  expect(await refusal("t|100", shared("now"), ...copies)).toBe("");
});

const labels = { "app.kubernetes.io/name": "postgresql", "app.kubernetes.io/part-of": "bana-data-layer" };
const ofShop = { "app.kubernetes.io/part-of": "shop" };

test("a selector is refused if the new pods have one of its labels with another value", async () => {
  const refused = (matchLabels: object) =>
    refusalOfSelectors(clusterWith([]), [{ former: primary(matchLabels), labels }]);
  expect(await refused({ app: "primary", "app.kubernetes.io/name": "postgresql" })).toBeUndefined();
  expect(await refused(ofShop)).toMatch(/nx-postgresql-primary: app.kubernetes.io\/part-of$/);
});

test("so is that of a ReplicaSet which a Deployment has adopted", async () => {
  const metadata = { ...primary().metadata, uid: "one" };
  const former = { ...primary(), kind: "Deployment", metadata };
  const set = { ...primary(ofShop), kind: "ReplicaSet", metadata: { ...metadata, ownerReferences: [{ uid: "one" }] } };
  expect(await refusalOfSelectors(clusterWith([set]), [{ former, labels }])).toMatch(/Deployment .*part-of$/);
});

test("the tools that would apply the old manifests again are named, each once", () => {
  const annotations = {
    "meta.helm.sh/release-name": "data",
    "argocd.argoproj.io/tracking-id": "shop:apps/StatefulSet:a/b",
  };
  const managed = { ...login, metadata: { ...login.metadata, annotations } };
  expect(warningOfFormerTools([managed, managed, login])?.split("\n").slice(1)).toEqual([
    expect.stringContaining("Helm's release data:"),
    expect.stringContaining("Argo CD's application shop:"),
  ]);
  expect(warningOfFormerTools([login])).toBeUndefined();
});
