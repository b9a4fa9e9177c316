/** Signs that an object is not as Pulumi's state says, although a comparison of the declared fields may find nothing. */
import { isDeepStrictEqual } from "node:util";
import type { V1Service, V2HorizontalPodAutoscalerSpec } from "@kubernetes/client-node";
import type { Sent } from "../client/api.ts";
import type { Workload } from "./obstacles.ts";

type Kafka = Sent<{
  spec: {
    kafka: {
      version: string;
      config: object;
      listeners: { port: number }[];
      template: { bootstrapService: V1Service };
    };
  };
}>;

/** Returns the fields of Strimzi's `Kafka` by which the settings affect its nodes. */
export function kafkaNodesOf({ spec }: Kafka = {}) {
  const { version, config, listeners, template } = spec?.kafka ?? {};
  const ports = listeners?.map(({ port }) => port);
  return [version, config, ports, template?.bootstrapService?.metadata?.annotations?.["checksum/pools"]];
}

/** A workload, an autoscaler, or an operator's `Cluster` or `Kafka`. Only the metadata of other kinds is read. */
export type Observed = Workload &
  Kafka &
  Sent<{
    spec: V2HorizontalPodAutoscalerSpec & { imageName: string; instances: number };
    status: { readyInstances: number };
  }>;

const unfinished = "has not finished its last rollout";

/** What is wrong with an object, as the end of a sentence; undefined if nothing is. */
export function reasonToRepair(kind: string, live: Observed, declared: Observed): string | undefined {
  const { spec = {}, status = {} } = live;
  switch (kind) {
    case "Service":
      return changeByOthers(live, ["selector"]);
    case "NetworkPolicy":
      return changeByOthers(live, ["podSelector", "policyTypes", "ingress", "egress"]);
    case "Job":
      return status.succeeded ? undefined : "has not completed";
    case "StatefulSet":
      // A new StatefulSet has only one revision, so its revisions match even if no pod has started.
      if (status.observedGeneration === 1 && spec.replicas && !status.readyReplicas) return "has no ready pod";
      return status.currentRevision === status.updateRevision ? undefined : unfinished;
    case "Deployment": {
      // No update waits for it, so that its rollout may outlast one.
      if (declared.metadata?.annotations?.["pulumi.com/skipAwait"] === "true") return undefined;
      const { reason = "" } = status.conditions?.find(({ type }) => type === "Progressing") ?? {};
      return ["", "NewReplicaSetAvailable", "DeploymentPaused", "DeploymentResumed"].includes(reason)
        ? undefined
        : unfinished;
    }
    case "Cluster": {
      const isWhole = (status.readyInstances ?? 0) >= (spec.instances ?? 0);
      return isWhole || spec.imageName === declared.spec?.imageName
        ? undefined
        : `has the image ${spec.imageName ?? ""}`;
    }
    case "Kafka": {
      const isReady = status.conditions?.some((each) => each.type === "Ready" && each.status === "True");
      const isDone = isReady && status.observedGeneration === live.metadata?.generation;
      // With unchanged settings, an update must not wait for an operator that cannot finish.
      return isDone || isDeepStrictEqual(kafkaNodesOf(live), kafkaNodesOf(declared)) ? undefined : unfinished;
    }
    default:
      return undefined;
  }
}

/** Each of these fields is atomic: whoever changes a part of it becomes its only manager. */
function changeByOthers({ metadata }: Observed, fields: readonly string[]): string | undefined {
  for (const field of fields) {
    const managers = (metadata?.managedFields ?? [])
      .filter(({ fieldsV1 }) => `f:${field}` in ((fieldsV1 as Record<string, object> | undefined)?.["f:spec"] ?? {}))
      .map(({ manager = "" }) => manager);
    const isOurs = managers.length === 0 || managers.some((manager) => manager.startsWith("pulumi"));
    if (!isOurs) return `has spec.${field} from ${managers.join(" and ")}`;
  }
  return undefined;
}
