/**
 * Pulumi updates an object only if the program differs from the state. An interrupted update leaves objects that differ from both,
 * and a refresh does not see what others add to a selector. An annotation makes Pulumi apply such an object again.
 */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, List, LiveObject, ObjectReference } from "../client/api.ts";
import { log } from "../../contract/messages.ts";
import { isOfDataLayer, ofLayer } from "../../contract/names.ts";
import { reasonToRepair, type Observed } from "./repair-reasons.ts";
import { writeTo } from "./writes.ts";

/** This annotation has the time of the last repair. The program repeats the cluster's value, or the next update would remove it. */
export const stamp = "bana.data/repaired";

const lists = {
  Service: `/api/v1/services?${ofLayer}`,
  NetworkPolicy: `/apis/networking.k8s.io/v1/networkpolicies?${ofLayer}`,
  StatefulSet: `/apis/apps/v1/statefulsets?${ofLayer}`,
  Deployment: `/apis/apps/v1/deployments?${ofLayer}`,
  Job: `/apis/batch/v1/jobs?${ofLayer}`,
  HorizontalPodAutoscaler: "/apis/autoscaling/v2/namespaces/nx-persistent/horizontalpodautoscalers",
};

/** The objects of a running layer by kind, without the kinds that the user may not read. */
export type ObservedObjects = Readonly<Record<string, readonly Observed[] | undefined>>;

export async function observeObjects(api: ClusterApi, { hasStrimzi = false } = {}): Promise<ObservedObjects> {
  const read = async ([kind, path]: [string, string]) =>
    [kind, (await api.lookUp<List<Observed>>(path)).object?.items] as const;
  const all = { ...lists, ...(hasStrimzi && { Kafka: "/apis/kafka.strimzi.io/v1/namespaces/nx-broker/kafkas" }) };
  const observed = Object.fromEntries(await Promise.all(Object.entries(all).map(read)));
  observed["HorizontalPodAutoscaler"] ??= await inferAutoscalers(api);
  return observed;
}

/** Infers autoscalers for a user who may not list them: one that has scaled a Deployment is among its field managers. */
async function inferAutoscalers(api: ClusterApi): Promise<readonly Observed[]> {
  const deployments = await api.itemsAt<LiveObject>("/apis/apps/v1/namespaces/nx-persistent/deployments");
  return deployments.flatMap(({ metadata: { name, namespace = "", managedFields = [] } }) =>
    managedFields.some(({ manager, subresource }) => manager === "kube-controller-manager" && subresource === "scale")
      ? [{ metadata: { namespace }, spec: { scaleTargetRef: { kind: "Deployment", name } } }]
      : [],
  );
}

/** Makes the update apply again what is not as the state says. */
export function repairs(observed: ObservedObjects, api: ClusterApi): pulumi.ResourceTransformation {
  const now = new Date().toISOString();
  // The state does not know a Job whose creation was interrupted, and the API server refuses another template for it.
  const deleteFormer = new pulumi.ResourceHook("delete-unfinished-job", async ({ newInputs }) => {
    const job = await api.read(newInputs as ObjectReference);
    if (job !== undefined) await writeTo(api, "to run it again").delete(job, "Background");
  });
  return ({ props, opts }) => {
    const declared = props as Observed;
    const { kind = "", metadata: { name, namespace, labels, annotations } = {} } = declared;
    const objects = observed[kind];
    if (objects === undefined || !isOfDataLayer(labels)) return undefined;
    const live = objects.find(({ metadata }) => metadata?.name === name && metadata?.namespace === namespace);
    const reason = live && reasonToRepair(kind, live, declared);
    if (reason !== undefined) void log.info(`${kind} ${namespace ?? ""}/${name ?? ""} ${reason}: an update repairs it`);
    const runsAgain = kind === "Job" && (live === undefined || reason !== undefined);
    const time = reason !== undefined || runsAgain ? now : live?.metadata?.annotations?.[stamp];
    if (time === undefined) return undefined;
    const metadata = {
      ...declared.metadata,
      annotations: { ...annotations, [stamp]: time, "pulumi.com/patchForce": "true" },
    };
    const replaced = { replaceOnChanges: ["metadata.annotations"], hooks: { beforeCreate: [deleteFormer] } };
    return { props: { ...props, metadata }, opts: runsAgain ? pulumi.mergeOptions(opts, replaced) : opts };
  };
}

/** The number of a Deployment's pods is its autoscaler's, if somebody has given it one. */
export const leaveToAutoscalers =
  ({ HorizontalPodAutoscaler: autoscalers = [] }: ObservedObjects): pulumi.ResourceTransformation =>
  ({ props, opts }) => {
    const { kind, metadata: own } = props as Observed;
    const isScaled = autoscalers.some(({ metadata, spec: { scaleTargetRef: target } = {} }) => {
      return target?.kind === "Deployment" && target.name === own?.name && metadata?.namespace === own?.namespace;
    });
    if (kind !== "Deployment" || !isScaled) return undefined;
    return { props, opts: pulumi.mergeOptions(opts, { ignoreChanges: ["spec.replicas"] }) };
  };
