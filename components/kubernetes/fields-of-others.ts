import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";

/**
 * Keeps what others have added to an object with kubectl. Pulumi's provider takes over the fields of every manager whose name
 * begins with `kubectl`, and then removes those that the program does not declare. So these managers get another name before.
 */
export const keepFieldsOfOthers = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("keep-fields-of-others", async ({ newInputs }) => {
    const object = newInputs as ObjectReference;
    const { managedFields = [] } = (await api.read(object))?.metadata ?? {};
    const operations = managedFields.flatMap(({ manager = "" }, index) => {
      const field = `/metadata/managedFields/${index}/manager`;
      if (!manager.startsWith("kubectl")) return [];
      return [
        { op: "test", path: field, value: manager } as const,
        { op: "replace", path: field, value: `others-${manager}` } as const,
      ];
    });
    if (operations.length > 0) await api.patch(object, operations);
  });
