import type { Settings } from "../settings/index.ts";
import type { PlannedResource } from "../layer/capacity/workload.ts";
import type { Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";

/** Compares a cluster with the settings and the resources that they make. */
export type Check = (
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
) => Promise<readonly Finding[]>;
