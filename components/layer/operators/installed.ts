import type { Settings } from "../../settings/index.ts";
import { backupStore } from "../../settings/object-store.ts";

/** Settings that decide which operators there are. */
export interface OperatorChoice extends Pick<Settings, "operators"> {
  readonly postgresql: Pick<Settings["postgresql"], "implementation">;
}

/** Whether a store uses CloudNativePG. */
export const usesCloudNativePg = ({ postgresql }: Pick<OperatorChoice, "postgresql">): boolean =>
  postgresql.implementation === "cloudnative-pg";

/** Whether a store uses the Barman Cloud plugin: it has an object store to archive to. */
export const usesBarmanCloud = (settings: Parameters<typeof backupStore>[0]): boolean =>
  backupStore(settings) !== undefined;

/** Whether this program installs operators: a store uses one, and nobody else has installed it. */
export const installsOperators = (settings: OperatorChoice): boolean =>
  usesCloudNativePg(settings) && settings.operators.cloudNativePg.mode === "install";

type PluginChoice = OperatorChoice & Pick<Settings, "objectStore">;

/** Whether this program installs the Barman Cloud plugin. */
export const installsBarmanCloud = (settings: PluginChoice): boolean =>
  installsOperators(settings) && usesBarmanCloud(settings);

/** Whether cert-manager makes the certificates of the plugin that this program installs. */
export const usesCertManager = (settings: PluginChoice): boolean =>
  installsBarmanCloud(settings) && settings.operators.barmanCloud.certificates === "cert-manager";

/** Whether this program installs cert-manager. */
export const installsCertManager = (settings: PluginChoice): boolean =>
  usesCertManager(settings) && settings.operators.certManager.mode === "install";

type StrimziChoice = Pick<Settings, "operators"> & { readonly kafka: Pick<Settings["kafka"], "implementation"> };

/** Whether a store uses Strimzi. */
export const usesStrimzi = ({ kafka }: Pick<StrimziChoice, "kafka">): boolean => kafka.implementation === "strimzi";

/** Whether this program installs Strimzi's operator. */
export const installsStrimzi = (settings: StrimziChoice): boolean =>
  usesStrimzi(settings) && settings.operators.strimzi.mode === "install";
