import { expect, test } from "@jest/globals";
import { commonLabels } from "../../../components/contract/names.ts";
import { storageClassIn } from "../../../tools/launcher/pulumi/storage-class.ts";
import { clusterWith } from "../../support/mock-cluster.ts";
import type { TestObject } from "../../support/mock-cluster.ts";

const storageClass = (name: string, isDefault = false, creationTimestamp = "2026-01-01T00:00:00Z"): TestObject =>
  ({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: {
      name,
      creationTimestamp,
      annotations: isDefault ? { "storageclass.kubernetes.io/is-default-class": "true" } : {},
    },
  }) as TestObject;

const claim = (storageClassName: string, labels = commonLabels): TestObject => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data-nx-redis-0", namespace: "nx-broker", labels },
  spec: { storageClassName },
});

const slow = storageClass("slow");
const standard = storageClass("standard", true);

test.each([
  ["the default one", [slow, standard], "standard"],
  ["the newest of two default ones", [standard, storageClass("newer", true, "2026-02-01T00:00:00Z")], "newer"],
  ["the only one", [slow], "slow"],
  ["none of several without a default", [slow, storageClass("fast")], undefined],
  ["that of the volumes that exist", [slow, standard, claim("gone")], "gone"],
  ["not that of volumes of others", [standard, claim("gone", {} as typeof commonLabels)], "standard"],
])("a data layer in the user's cluster takes %s", async (_, objects, expected) => {
  expect(await storageClassIn(clusterWith(objects))).toBe(expected);
});
