import type { V1Pod } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import { withLabels, type ClusterApi, type ObjectReference, type Sent } from "../client/api.ts";
import { log } from "../../contract/messages.ts";

/** The lines with `WARNING:` in the log of a Job that has completed. */
export async function readWarnings(api: ClusterApi, { metadata }: ObjectReference): Promise<string[]> {
  const { name, namespace = "" } = metadata;
  try {
    const pods = await api.pods<Sent<V1Pod>>(namespace, withLabels({ "job-name": name }));
    // The pod of the Job that this one replaces may still be there.
    const created = (pod: Sent<V1Pod>) => pod.metadata?.creationTimestamp ?? "";
    const last = pods.toSorted((a, b) => created(a).localeCompare(created(b))).at(-1);
    const [pod, container] = [last?.metadata?.name, last?.spec?.containers?.[0]?.name];
    const text = pod && container && (await api.log({ namespace, pod, container }, "tailLines=100"));
    if (text === undefined) throw new Error("its pod is gone");
    return text.match(/(?<=WARNING: +)\S.*/g) ?? [];
  } catch (error) {
    return [`The log of Job ${namespace}/${name} may have warnings, and cannot be read: ${(error as Error).message}`];
  }
}

/** Pulumi shows what a Job says only if it fails. */
export const repeatWarnings = (job: string, api: ClusterApi): pulumi.ResourceHookBinding => ({
  afterCreate: [
    new pulumi.ResourceHook(`${job}-warnings`, async ({ newInputs }) => {
      for (const text of await readWarnings(api, newInputs as ObjectReference)) await log.warn(text);
    }),
  ],
});
