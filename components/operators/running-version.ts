import type { Settings } from "../settings/index.ts";
import type { ClusterApi, List } from "../cluster/api.ts";
import { strimzi } from "./catalog.ts";
import { deploymentAt, deploymentsOf, imageOf, versionOf } from "./deployments.ts";
import { installsStrimzi, usesStrimzi } from "./installed.ts";

interface Kafka {
  readonly status?: { readonly operatorLastSuccessfulVersion?: string };
}

/** For a user who may not read the operator's Deployment. Another version would change the brokers' images. */
async function lastVersion(cluster: ClusterApi): Promise<string | undefined> {
  const { object } = await cluster.lookUp<List<Kafka>>("/apis/kafka.strimzi.io/v1/namespaces/nx-broker/kafkas");
  return object?.items[0]?.status?.operatorLastSuccessfulVersion;
}

/** The settings with the version of Strimzi that runs, where somebody else has installed it: images in a mirror have its name. */
export async function withRunningStrimzi(cluster: ClusterApi, settings: Settings): Promise<Settings> {
  if (!usesStrimzi(settings) || installsStrimzi(settings)) return settings;
  const { operators } = settings;
  const { namespace } = operators.strimzi;
  const found =
    (await deploymentAt(cluster, namespace, strimzi.deployment)).object ??
    (await deploymentsOf(cluster, strimzi))?.find(({ metadata }) => metadata.namespace === namespace);
  const version = found ? versionOf(imageOf(found)) : await lastVersion(cluster);
  if (version === undefined) return settings;
  return { ...settings, operators: { ...operators, strimzi: { ...operators.strimzi, version } } };
}
