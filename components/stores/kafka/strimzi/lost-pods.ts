/** Strimzi ends no reconciliation while a broker or controller is away: a wait for it would hold up users and topics for an hour. */
import type * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, LiveObject } from "../../../kubernetes/client/api.ts";
import type { PodStatus } from "../../../kubernetes/client/container-problems.ts";
import { log } from "../../../contract/messages.ts";
import { isReady, readLostPods } from "../../../kubernetes/update/lost-pods.ts";
import { brokers, cluster } from "./endpoints.ts";

/** Which pods are lost, and why; undefined if none is, or if others are not ready either. */
export async function readLostKafkaPods(api: ClusterApi): Promise<string | undefined> {
  const pods = await api.itemsAt<PodStatus>(
    `/api/v1/namespaces/${brokers.namespace}/pods?labelSelector=strimzi.io/name%3D${cluster}-kafka`,
  );
  const lost = [...(await readLostPods(api, pods)).values()];
  const ready = pods.filter(isReady).length;
  return lost.length > 0 && ready > 0 && ready + lost.length === pods.length ? lost.join("; ") : undefined;
}

/** The first update after the pods' return removes the annotation, and so makes up for the wait. */
export const skipWaitForKafka =
  (lost: string | undefined): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    if (lost === undefined || type !== "kubernetes:kafka.strimzi.io/v1:Kafka") return undefined;
    void log.warn(`Not waiting for Kafka ${cluster}, whose restarts are postponed: ${lost}`);
    const { metadata } = props as LiveObject;
    const annotations = { ...metadata.annotations, "pulumi.com/skipAwait": "true" };
    return { props: { ...props, metadata: { ...metadata, annotations } }, opts };
  };
