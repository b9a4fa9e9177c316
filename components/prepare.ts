/** What comes before `new DataLayer`: the settings, the manifests of operators, and what the cluster has. */
import type * as pulumi from "@pulumi/pulumi";
import { openClusterApi, type ClusterApi } from "./kubernetes/client/api.ts";
import { findPublished, findReconcilers } from "./layer/clients.ts";
import { log } from "./contract/messages.ts";
import type { ReconciledStore } from "./contract/reconcilers.ts";
import { capture } from "./stores/debezium/capture/pods.ts";
import { readLostKafkaPods } from "./stores/kafka/strimzi/lost-pods.ts";
import { applicationUser } from "./stores/kafka/user.ts";
import { observeObjects, type ObservedObjects } from "./kubernetes/update/repairs.ts";
import { withDiscovery } from "./layer/monitoring/discovery.ts";
import { usesCloudNativePg, usesStrimzi } from "./layer/operators/installed.ts";
import { readManifests, type Manifests } from "./layer/operators/manifest.ts";
import { withFewerRights } from "./layer/operators/rights.ts";
import { withRunningCloudNativePg, withRunningStrimzi } from "./layer/operators/running-version.ts";
import { findDataLayer, type LiveLayer } from "./ownership/live-layer.ts";
import { providerKubeconfig } from "./ownership/provider.ts";
import { checkGenerations } from "./layer/rotation.ts";
import { choosePlacement } from "./layer/placement/choose.ts";
import type { Placement } from "./layer/placement/rules.ts";
import { checkDeletions } from "./stores/postgresql/cloudnative-pg/update/deletion.ts";
import { liveClusters } from "./stores/postgresql/cloudnative-pg/update/live-clusters.ts";
import { checkUpgrades } from "./stores/postgresql/cloudnative-pg/update/major-upgrade.ts";
import { withRunningImage } from "./stores/postgresql/cloudnative-pg/update/running-image.ts";
import type { LiveClusters } from "./stores/postgresql/cloudnative-pg/update/state.ts";
import { livePrimary } from "./stores/postgresql/statefulset/live-primary.ts";
import { withApiServer } from "./preflight/api-server.ts";
import { throwWithoutStack } from "./preflight/explained.ts";
import { requirePulumi } from "./preflight/pulumi-version.ts";
import { noteInheritedSections } from "./preflight/stack-files.ts";
import { readSettings as parseSettings, type ServerName, type Settings } from "./settings/index.ts";
import { planTls, type TlsPlan } from "./layer/tls/plan.ts";

export interface DataLayerArgs {
  readonly settings: Settings;
  /** Manifests of the operators that the settings install; undefined if they install none. */
  readonly manifests: Manifests | undefined;
  /** Context of the kubeconfig. Resolves when its cluster is reachable. */
  readonly context: pulumi.Input<string>;
  /** Path or contents of the provider's kubeconfig; if empty, it reads what kubectl reads. @default the value of `KUBECONFIG` */
  readonly kubeconfig?: string | undefined;
  /** PostgreSQL clusters of CloudNativePG that exist already. */
  readonly postgresqlClusters: LiveClusters;
  /** StatefulSet that serves as PostgreSQL's primary already. @default none */
  readonly postgresqlPrimary?: ServerName | undefined;
  /** What the cluster has of a data layer already. */
  readonly found: LiveLayer;
  /** The objects of a layer that runs. @default none is repaired */
  readonly observed?: ObservedObjects;
  /** Whether the cluster has stores already, also those of a release that left no mark of its owner. @default false */
  readonly hasStores?: boolean;
  /** The stores whose reconciler runs already. @default none */
  readonly reconcilers?: readonly ReconciledStore[];
  /** The clients whose Secret exists already. @default none */
  readonly publishedClients?: readonly string[];
  /** Which pods must be on different nodes. @default they only prefer it */
  readonly placement?: Placement;
  /** What the update does about certificates. @default it keeps them */
  readonly tls?: TlsPlan;
  /** Pods of Kafka on Strimzi whose nodes are away, for a warning. @default none */
  readonly lostKafkaPods?: string | undefined;
  /** The cluster that the layer's objects are compared with before any of them is registered. @default they are not compared */
  readonly cluster?: ClusterApi;
}

/**
 * Reads the data layer's settings from a stack's configuration.
 *
 * @param namespace namespace of the keys, such as `bana-data-layer`
 * @param config the stack's whole configuration: `pulumi.runtime.allConfig()`
 * @throws RunError that lists all problems, each with its fix
 */
export function readSettings(namespace: string, config: Readonly<Record<string, string>>): Settings {
  try {
    noteInheritedSections();
    return parseSettings(namespace, config);
  } catch (error) {
    return throwWithoutStack(error);
  }
}

/**
 * The arguments of `new DataLayer`, which compares its objects with the cluster.
 *
 * @param kubeconfig its absolute path or its contents. @default what kubectl reads
 * @throws RunError if the cluster does not answer, or if something speaks against the settings already
 */
export const prepareDataLayer = (settings: Settings, kubeconfig?: string): Promise<DataLayerArgs> =>
  prepared(settings, kubeconfig).catch(throwWithoutStack);

async function prepared(given: Settings, kubeconfig?: string): Promise<DataLayerArgs> {
  await requirePulumi();
  const { context } = given.cluster;
  const cluster = openClusterApi({ context, kubeconfig });
  // First, and alone: parsing manifests blocks the program for seconds, which would look like a cluster that does not answer.
  await cluster.checkAccess();
  const [settings, manifests, postgresqlClusters, postgresqlPrimary, found, objects, placement] = await Promise.all([
    withApiServer(cluster, given)
      .then((known) => withRunningStrimzi(cluster, known))
      .then((known) => withRunningCloudNativePg(cluster, known))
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
      debezium: given.debezium,
      maxConnections: given.postgresql.maxConnections,
    }),
    observeObjects(cluster, { hasStrimzi: usesStrimzi(given) }),
    choosePlacement(cluster, given),
  ]);
  checkDeletions(settings, postgresqlClusters);
  checkUpgrades(settings, postgresqlClusters, objects["Service"]);
  for (const text of placement.warnings) await log.warn(text);
  // Before the first update has marked the cluster, the state has nothing that could differ from it.
  const observed = found.owner ? { ...objects, Cluster: [...postgresqlClusters.values()] } : {};
  const [inForce] = await Promise.all([
    withRunningImage(settings, postgresqlClusters),
    checkGenerations(found, settings),
  ]);
  const [reconcilers, tls] = await Promise.all([findReconcilers(found), planTls(cluster, found, inForce, observed)]);
  kubeconfig ??= providerKubeconfig(context);
  return {
    settings: inForce,
    manifests,
    context,
    kubeconfig,
    postgresqlClusters,
    postgresqlPrimary,
    found,
    observed,
    hasStores: Boolean(objects["StatefulSet"]?.length),
    reconcilers,
    publishedClients: await findPublished(found, settings.clients),
    placement,
    tls,
    lostKafkaPods: usesStrimzi(settings) ? await readLostKafkaPods(cluster) : undefined,
    cluster,
  };
}
