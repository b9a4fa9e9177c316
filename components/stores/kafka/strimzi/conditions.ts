import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../../../kubernetes/client/api.ts";
import { log } from "../../../contract/messages.ts";

/** What the operator tells of an object. */
export interface Reconciled {
  readonly metadata?: { readonly generation?: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly reason?: string;
      readonly message?: string;
    }[];
  };
}

/** Why an object is not ready, in the words of its conditions. Warnings can stand before the others, and explain them. */
export function unreadiness({ metadata, status }: Reconciled): string {
  if (status === undefined) {
    return "the operator has not looked at it. See whether it runs, reaches the API server and watches nx-broker";
  }
  const conditions = (status.conditions ?? []).filter(({ type }) => type !== "Ready");
  const told = conditions.map(({ type, reason, message }) =>
    [type, reason, message].filter((part) => part !== undefined).join(": "),
  );
  const isBehind = (status.observedGeneration ?? 0) < (metadata?.generation ?? 0);
  return [...told, ...(isBehind ? ["the operator has not finished with its last change"] : [])].join("; ");
}

/** Adds to a failed creation or update what the operator tells of the object: Pulumi's message says only that it waited. */
export const explainFailures = (api: ClusterApi): pulumi.ErrorHook =>
  new pulumi.ErrorHook("explain-strimzi-conditions", async ({ newInputs }) => {
    const object = newInputs as ObjectReference;
    // If the object does not exist, or the API server cannot be asked, Pulumi's own message says so.
    const live = await api.read<Reconciled>(object).catch(() => undefined);
    const why = live && unreadiness(live);
    if (why) await log.error(`${object.kind} ${object.metadata.namespace ?? ""}/${object.metadata.name}: ${why}`);
    return false;
  });

/** Says that Kafka has rejected the declared metadata version; undefined if it has not. */
export function metadataFailure({ status }: Reconciled): string | undefined {
  const failure = status?.conditions?.find(({ reason }) => reason === "MetadataUpdateFailed");
  if (failure === undefined) return undefined;
  return (
    `Kafka keeps its former metadata version. Strimzi reports "${failure.message ?? ""}", and will try again. ` +
    `The operator's log has the cause: see "Raise the metadata version" in docs/kafka-on-strimzi.md`
  );
}

/** Strimzi reports `Ready` even if it could not change the metadata version, so Pulumi's wait does not notice that failure. */
export const warnOfMetadataFailure = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("warn-of-metadata-failure", async ({ newInputs }) => {
    const live = await api.read<Reconciled>(newInputs as ObjectReference);
    const failure = live && metadataFailure(live);
    if (failure) await log.warn(failure);
  });
