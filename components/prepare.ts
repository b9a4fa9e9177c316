/** What comes before `new DataLayer`: the settings, the manifests of operators, and what the cluster has. */
import { openClusterApi } from "./cluster/api.ts";
import { checkDeletions, liveClusters, livePrimary, type DataLayerArgs } from "./data-layer.ts";
import { capture } from "./debezium/capture/pods.ts";
import { applicationUser } from "./kafka/user.ts";
import { observeObjects } from "./kubernetes/repairs.ts";
import { withDiscovery } from "./monitoring/discovery.ts";
import { usesCloudNativePg } from "./operators/installed.ts";
import { readManifests } from "./operators/manifest.ts";
import { withFewerRights } from "./operators/rights.ts";
import { withRunningStrimzi } from "./operators/running-version.ts";
import { findDataLayer } from "./ownership/live-layer.ts";
import { providerKubeconfig } from "./ownership/provider.ts";
import { withApiServer } from "./preflight/api-server.ts";
import { throwWithoutStack } from "./preflight/explained.ts";
import { requirePulumi } from "./preflight/pulumi-version.ts";
import { readSettings as parseSettings, type Settings } from "./settings/index.ts";

/**
 * Reads the data layer's settings from a stack's configuration.
 *
 * @param namespace namespace of the keys, such as `bana-data-layer`
 * @param config the stack's whole configuration: `pulumi.runtime.allConfig()`
 * @throws RunError that lists all problems, each with its fix
 */
export function readSettings(namespace: string, config: Readonly<Record<string, string>>): Settings {
  try {
    return parseSettings(namespace, config);
  } catch (error) {
    return throwWithoutStack(error);
  }
}

/**
 * The arguments of `new DataLayer`, which compares its objects with the cluster.
 *
 * @throws RunError if the cluster does not answer, or if something speaks against the settings already
 */
export const prepareDataLayer = (settings: Settings): Promise<DataLayerArgs> =>
  prepared(settings).catch(throwWithoutStack);

async function prepared(given: Settings): Promise<DataLayerArgs> {
  await requirePulumi();
  const { context } = given.cluster;
  const cluster = openClusterApi({ context });
  // First, and alone: parsing manifests blocks the program for seconds, which would look like a cluster that does not answer.
  await cluster.checkAccess();
  const [settings, manifests, postgresqlClusters, postgresqlPrimary, found, objects] = await Promise.all([
    withApiServer(cluster, given)
      .then((known) => withRunningStrimzi(cluster, known))
      .then((known) => withDiscovery(cluster, known)),
    readManifests(given).then((manifests) => withFewerRights(cluster, manifests)),
    usesCloudNativePg(given) ? liveClusters(cluster, given.postgresql) : new Map<string, never>(),
    usesCloudNativePg(given) ? undefined : livePrimary(cluster),
    findDataLayer(cluster, given.cluster.takeOver, {
      inStatefulSets: {
        "nx-postgresql-primary": given.postgresql.implementation === "statefulset",
        "nx-kafka": given.kafka.implementation === "statefulset",
      },
      kafkaUser: applicationUser(),
      captureSlot: capture.slot,
      maxConnections: given.postgresql.maxConnections,
    }),
    observeObjects(cluster),
  ]);
  checkDeletions(settings, postgresqlClusters);
  // Before the first update has marked the cluster, the state has nothing that could differ from it.
  const observed = found.owner ? { ...objects, Cluster: [...postgresqlClusters.values()] } : {};
  const kubeconfig = providerKubeconfig(context);
  return { settings, manifests, context, kubeconfig, postgresqlClusters, postgresqlPrimary, found, observed, cluster };
}
