import * as pulumi from "@pulumi/pulumi";
import { withLabels, type ClusterApi } from "../../kubernetes/client/api.ts";
import type { PodStatus } from "../../kubernetes/client/container-problems.ts";
import { writeTo } from "../../kubernetes/update/writes.ts";
import { debezium } from "./endpoint.ts";

/**
 * Runs before the workers' Deployment is applied. A stalled worker is ready only during its first minute, and the Job that registers the
 * connector waits for a ready worker. After an interrupted update, only a new pod can end that wait.
 */
export const restartStalledWorkers = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("restart-stalled-workers", async () => {
    const pods = await api.pods<PodStatus>(debezium.namespace, withLabels(debezium.pods));
    const stalled = pods.filter(({ status }) =>
      status?.containerStatuses?.some(({ ready, state }) => state?.running && !ready),
    );
    await writeTo(api, "to restart a worker that is not ready").deletePods(stalled);
  });
