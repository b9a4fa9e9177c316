/** A newer operator is a warning. A known incompatibility stops only the change that it concerns. */
import { isDeepStrictEqual } from "node:util";
import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { releaseLine } from "../settings/kafka-strimzi.ts";
import { isAtLeast } from "../settings/operators.ts";
import { kindOf, metadataOf, type PlannedResource } from "../capacity/workload.ts";
import type { ClusterApi, Sent } from "../cluster/api.ts";
import { errorUnless, warning, type Finding } from "../cluster/finding.ts";
import { barmanCloud, cloudNativePg, operators, strimzi, type Operator } from "../operators/catalog.ts";
import { imageOf, versionOf, type Deployment } from "../operators/deployments.ts";
import { existingDeployment, kafkaVersionsRunBy } from "../operators/running-version.ts";
import { kafkaNodesOf } from "../update/repair-reasons.ts";
import type { Check } from "./check.ts";
import { anyMayExist, liveObject } from "./live.ts";

/** The version after the update; undefined if the layer does not use the operator, or nobody knows. */
async function versionInUse(cluster: ClusterApi, settings: Settings, operator: Operator): Promise<string | undefined> {
  if (operator.isInstalled(settings)) return settings.operators[operator.section].version;
  // Of an existing cert-manager, only the API matters.
  if (!operator.isUsed(settings) || operator.section === "certManager") return undefined;
  const deployment = await existingDeployment(cluster, settings, operator);
  return deployment && versionOf(imageOf(deployment));
}

const ofKind = (kind: string, planned: readonly PlannedResource[]) => planned.filter((each) => kindOf(each) === kind);

const checkUntested: Check = async (cluster, settings) => {
  const findings = operators.map(async (operator): Promise<Finding[]> => {
    const version = await versionInUse(cluster, settings, operator);
    if (version === undefined || !isAtLeast(version, operator.releases.untested)) return [];
    return [
      warning(
        `operators.${operator.section}: version ${version} is newer than this program, and untested. See docs/versions.md`,
      ),
    ];
  });
  return (await Promise.all(findings)).flat();
};

/** Keeps new layers from the release in which a primary can start before it holds the lease (cloudnative-pg#11354). */
const checkLease: Check = async (cluster, settings, planned) => {
  if ((await versionInUse(cluster, settings, cloudNativePg)) !== "1.30.0") return [];
  const fix = cloudNativePg.isInstalled(settings)
    ? `Raise it, and the tag of images.cloudNativePg: ${setCommand("operators.cloudNativePg.version", "1.30.2")}`
    : `Update the operator in namespace ${settings.operators.cloudNativePg.namespace} to 1.30.1 or a later 1.30`;
  const text = `operators.cloudNativePg: with version 1.30.0, a failover can leave two primaries. ${fix}`;
  return [errorUnless(await anyMayExist(cluster, ofKind("Cluster", planned)), text)];
};

const checkRestores: Check = async (cluster, settings, planned) => {
  const [operator, plugin] = await Promise.all(
    [cloudNativePg, barmanCloud].map((each) => versionInUse(cluster, settings, each)),
  );
  const fix = "Use a plugin after 0.15.0, and rehearse a recovery";
  // plugin-barman-cloud#1113
  if (plugin === "0.15.0")
    return [
      warning(`operators.barmanCloud: version 0.15.0 can fail to restore WAL on its read-only file system. ${fix}`),
    ];
  // 1.31 restores in the instance's pod, whose sidecar lacked the hooks before plugin-barman-cloud#1025.
  if (!operator || !plugin || !isAtLeast(operator, "1.31.0") || isAtLeast(plugin, "0.15.0")) return [];
  const recoveries = ofKind("Cluster", planned).filter((each) => metadataOf(each).name in settings.postgresql.recovery);
  const exist = await Promise.all(recoveries.map((each) => anyMayExist(cluster, [each])));
  const text = `operators.barmanCloud: CloudNativePG ${operator} cannot recover from a backup with version ${plugin}. ${fix}`;
  return [errorUnless(exist.every(Boolean), text)];
};

const checkKafka: Check = async (cluster, settings, planned) => {
  const [kafka] = ofKind("Kafka", planned);
  if (kafka === undefined) return [];
  const own = ofKind("Deployment", planned).find((each) => metadataOf(each).name === strimzi.deployment);
  const deployment = (own?.inputs as Deployment | undefined) ?? (await existingDeployment(cluster, settings, strimzi));
  const supported = deployment && kafkaVersionsRunBy(deployment);
  const { version } = settings.kafka.strimzi;
  if (supported === undefined || supported.includes(version)) return [];
  const { state, object: live } = await liveObject(cluster, kafka);
  const isUnchanged = state === "forbidden" || isDeepStrictEqual(kafkaNodesOf(live), kafkaNodesOf(kafka.inputs));
  const text =
    `kafka.strimzi.version: ${version} is not run by Strimzi ${(await versionInUse(cluster, settings, strimzi)) ?? "here"}, which runs ` +
    `${supported.join(", ")}, so it applies no change to Kafka. Choose one of them: see "Changes" in docs/kafka-on-strimzi.md`;
  return [errorUnless(own === undefined && isUnchanged, text)];
};

const checkKafkaMetadata: Check = async (cluster, settings, planned) => {
  const [kafka] = ofKind("Kafka", planned);
  const live = (kafka && (await liveObject(cluster, kafka)).object) as
    Sent<{ status: { kafkaMetadataVersion: string } }> | undefined;
  const now = live?.status?.kafkaMetadataVersion;
  const { version, metadataVersion = version } = settings.kafka.strimzi;
  const step = now === undefined ? 0 : releaseLine(metadataVersion) - releaseLine(now);
  if (now === undefined || step === 0) return [];
  const keep = `To keep it: ${setCommand("kafka.strimzi.metadataVersion", now)}`;
  const text =
    step > 0 ? "rises, after which no earlier Kafka can run" : "cannot be decreased, and no earlier Kafka can run it";
  return [warning(`kafka.strimzi: the metadata version ${now} ${text}. ${keep}`)];
};

export const operatorVersionChecks = [checkUntested, checkLease, checkRestores, checkKafka, checkKafkaMetadata];
