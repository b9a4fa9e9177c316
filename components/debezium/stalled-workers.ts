import type { V1Pod } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import { withLabels, type ClusterApi } from "../cluster/api.ts";
import { debezium } from "./endpoint.ts";

/**
 * Runs before the workers' Deployment is applied. A worker that gets no change through is ready only in its first minute, and the Job
 * that registers the connector waits for a ready one. After an interrupted update, only a new pod ends that wait.
 */
export const restartStalledWorkers = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("restart-stalled-workers", async () => {
    const { namespace, pods } = debezium;
    for (const { metadata: { name = "" } = {}, status } of await api.pods<V1Pod>(namespace, withLabels(pods))) {
      if (!status?.containerStatuses?.some(({ ready, state }) => state?.running && !ready)) continue;
      await api.delete({ apiVersion: "v1", kind: "Pod", metadata: { name, namespace } }, "Background");
    }
  });
