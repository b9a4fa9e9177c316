import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { kindOf, type PlannedResource } from "../capacity/workload.ts";
import type { ClusterApi } from "../cluster/api.ts";
import { error, warning, type Finding } from "../cluster/finding.ts";
import { cloudNativePg } from "../operators/catalog.ts";
import { deploymentsOf, imageOf, versionOf } from "../operators/deployments.ts";
import { installsOperators, usesCloudNativePg } from "../operators/installed.ts";
import { anyMayExist } from "./live.ts";

/** Keeps new layers from the release in which a primary can start before it holds the lease (cloudnative-pg#11354). */
export async function checkCloudNativePgVersion(
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  if (!usesCloudNativePg(settings)) return [];
  const { version, namespace } = settings.operators.cloudNativePg;
  const isOurs = installsOperators(settings);
  const others = isOurs ? [] : await deploymentsOf(cluster, cloudNativePg);
  const existing = others?.find(({ metadata }) => metadata.namespace === namespace);
  if ((isOurs ? version : existing && versionOf(imageOf(existing))) !== "1.30.0") return [];
  const fix = isOurs
    ? `Raise it, and the tag of images.cloudNativePg: ${setCommand("operators.cloudNativePg.version", "1.30.2")}`
    : `Update the operator in namespace ${namespace} to 1.30.1 or a later 1.30`;
  const text = `operators.cloudNativePg: with version 1.30.0, a failover can leave two primaries. ${fix}`;
  const clusters = planned.filter((resource) => kindOf(resource) === "Cluster");
  const runs = await anyMayExist(cluster, clusters);
  return [runs ? warning(text) : error(text)];
}
