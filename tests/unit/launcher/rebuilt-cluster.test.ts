import { expect, test } from "@jest/globals";
import type { ExportedState, StateResource } from "../../../tools/launcher/drift/exported-state.ts";
import { rebuiltCluster } from "../../../tools/launcher/pulumi/rebuilt-cluster.ts";
import { clusterWith } from "../../support/mock-cluster.ts";

/** A cluster with these namespaces; the UID of each is `uid-of-NAME`. */
const clusterOf = (...names: readonly string[]) =>
  clusterWith(
    names.map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name, uid: `uid-of-${name}` } })),
  );

const namespace: StateResource = {
  urn: "urn:pulumi:local::bana-data-layer::kubernetes:core/v1:Namespace::nx-persistent",
  type: "kubernetes:core/v1:Namespace",
  custom: true,
  inputs: {},
  outputs: { apiVersion: "v1", kind: "Namespace", metadata: { name: "nx-persistent" } },
};
const stateWith = (...resources: readonly StateResource[]): ExportedState => ({
  version: 3,
  deployment: { resources },
});

test("a cluster without the namespaces of a deployed layer was rebuilt", async () => {
  expect(await rebuiltCluster(clusterOf("kube-system"), stateWith(namespace))).toBe("uid-of-kube-system");
});

test("a cluster with the layer was not, nor one for a layer that was never deployed", async () => {
  expect(await rebuiltCluster(clusterOf("kube-system", "nx-persistent"), stateWith(namespace))).toBeUndefined();
  expect(await rebuiltCluster(clusterOf("kube-system"), stateWith())).toBeUndefined();
});
