import type { Settings } from "../settings/index.ts";
import type { PlannedResource } from "../capacity/workload.ts";
import type { Finding } from "../cluster/finding.ts";
import type { ClusterApi } from "../cluster/api.ts";

/** Compares a cluster with the settings and the resources that they make. */
export type Check = (
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
) => Promise<readonly Finding[]>;
