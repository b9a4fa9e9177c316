import * as pulumi from "@pulumi/pulumi";
import { withLabels, type ClusterApi } from "../../kubernetes/client/api.ts";
import type { PodStatus } from "../../kubernetes/client/container-problems.ts";
import type { Workload } from "../../kubernetes/update/obstacles.ts";
import { writeTo } from "../../kubernetes/update/writes.ts";
import { debezium } from "./endpoint.ts";

/**
 * Runs before the workers' Deployment is applied. A stalled worker is ready only during its first minute, and the Job that registers the
 * connector waits for a ready worker. After an interrupted update, only a new pod can end that wait. A worker with other files is left to
 * the rollout, or its old template would start once more.
 */
export const restartStalledWorkers = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("restart-stalled-workers", async ({ newInputs }) => {
    const files = "checksum/files";
    const wanted = (newInputs as Workload).spec?.template?.metadata?.annotations?.[files];
    const pods = await api.pods<PodStatus>(debezium.namespace, withLabels(debezium.pods));
    const stalled = pods
      .filter(({ metadata }) => metadata.annotations?.[files] === wanted)
      .filter(({ status }) => status?.containerStatuses?.some(({ ready, state }) => state?.running && !ready));
    await writeTo(api, "to restart a worker that is not ready").deletePods(stalled);
  });
