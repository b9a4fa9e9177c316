import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../client/api.ts";
import { isOfDataLayer } from "../../contract/names.ts";
import { writeTo } from "./writes.ts";

/**
 * Leaves the fields of an object without a manager; their values stay. The API server would let this state neither change nor
 * remove a field that kubectl or a former state manages.
 */
export async function releaseFields(api: ClusterApi, object: ObjectReference): Promise<void> {
  // Without any entry, the API server gives all fields to a manager `before-first-apply`. This one has a field that no object has.
  const placeholder = {
    manager: "bana-takeover",
    operation: "Update",
    apiVersion: object.apiVersion,
    fieldsType: "FieldsV1",
    fieldsV1: { "f:metadata": { "f:annotations": { "f:bana.data/released": {} } } },
  };
  await writeTo(api, "to remove its former field managers").patch(object, [
    { op: "add", path: "/metadata/managedFields", value: [placeholder] },
  ]);
}

/**
 * Runs before a create. One that was interrupted has left an object which the state does not know, and the provider names a new
 * field manager at each create: every later change would conflict with the former one.
 */
export const releaseLeftover = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("release-leftover", async ({ newInputs }) => {
    const object = newInputs as ObjectReference;
    const { labels, managedFields = [] } = (await api.read(object))?.metadata ?? {};
    const isLeft = managedFields.some(({ manager = "" }) => manager.startsWith("pulumi-kubernetes"));
    if (isLeft && isOfDataLayer(labels)) await releaseFields(api, object);
  });
