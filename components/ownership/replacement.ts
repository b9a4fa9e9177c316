import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, LiveObject, ObjectReference } from "../kubernetes/client/api.ts";
import { releaseFields } from "../kubernetes/update/former-managers.ts";
import { writeTo } from "../kubernetes/update/writes.ts";
import { withoutDryRun } from "../workarounds/sdk.ts";
import { stepFor } from "./takeover-plan.ts";

/** Of these kinds, the API server refuses most changes, also in the dry run that a preview makes. */
const fixed = /^kubernetes:(apps|batch|policy)\//;

/**
 * Deletes what stands in the way of a layer that is taken over, each object directly before the state creates its own. Pods of
 * servers go on running: they get a new owner, which replaces them only if they are to be different.
 */
export function replaceFormerObjects(api: ClusterApi): pulumi.ResourceTransformation {
  const replace = new pulumi.ResourceHook("replace-former-object", async ({ newInputs }) => {
    const wanted = newInputs as ObjectReference;
    const live = await api.read(wanted);
    if (live === undefined) return;
    await deleteFormer(api, live, wanted);
    if ((await api.read(wanted)) !== undefined) await releaseFields(api, wanted);
  });
  return ({ type, props, opts }) => {
    if (!type.startsWith("kubernetes:")) return undefined;
    const hooks = { beforeCreate: [replace] };
    const isPreviewed = !pulumi.runtime.isDryRun() || !fixed.test(type);
    return { props: isPreviewed ? props : withoutDryRun(props), opts: pulumi.mergeOptions(opts, { hooks }) };
  };
}

async function deleteFormer(api: ClusterApi, live: LiveObject, wanted: object): Promise<void> {
  const { deletion } = stepFor(live, wanted);
  if (deletion === undefined) return;
  const write = writeTo(api, "to replace it in the takeover");
  await write.delete(live, deletion);
  // Keys of a Secret or ConfigMap that are not this program's.
  const { apiVersion, kind, metadata, data } = live;
  const { name, namespace = "", labels = {} } = metadata;
  if (data === undefined) return;
  const { type } = wanted as { type?: string };
  const copy = { apiVersion, kind, metadata: { name, namespace, labels }, data, ...(type !== undefined && { type }) };
  await write.create(copy);
}

/**
 * PostgreSQL's standby restarts before the primary, which can give it a replication slot only while it runs. Without
 * predecessors it would be the other way round: a standby is a copy of the primary.
 */
export function standbyFirst(): pulumi.ResourceTransformation {
  let standby: pulumi.Resource | undefined;
  return ({ type, name, resource, props, opts }) => {
    if (type !== "kubernetes:apps/v1:StatefulSet") return undefined;
    if (name === "nx-postgresql-replica") standby = resource;
    if (name !== "nx-postgresql-primary" || standby === undefined) return undefined;
    return { props, opts: pulumi.mergeOptions(opts, { dependsOn: [standby] }) };
  };
}
