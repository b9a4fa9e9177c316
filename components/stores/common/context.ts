import type * as pulumi from "@pulumi/pulumi";
import { withRegistry } from "../../settings/images.ts";
import { monitoringInUse, storeInUse, type Settings } from "../../settings/index.ts";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import type { ReconciledStore } from "../../contract/reconcilers.ts";
import type { ExporterSettings } from "../../kubernetes/objects/exporter.ts";
import { VolumeClaims } from "../../kubernetes/objects/volume-claims.ts";
import type { Destination } from "./object-store/transfer.ts";
import type { ObservedObjects } from "../../kubernetes/update/repairs.ts";
import type { LayerTls } from "../../contract/tls.ts";

/** What every store gets from the layer. Each takes its own settings, images and logins from it. */
export interface StoreContext {
  readonly settings: Settings;
  readonly api: ClusterApi;
  /** The layer's objects before the update. */
  readonly observed: ObservedObjects;
  /** The stores that have logins or defaults to maintain. */
  readonly reconciled: readonly ReconciledStore[];
  /** An image's reference in the registry or mirror. */
  readonly image: (name: Exclude<keyof Settings["images"], "registry">) => string;
  readonly pools: Settings["nodePools"];
  readonly volumeClaims: VolumeClaims;
  /** Undefined with `tls.mode: off`. */
  readonly tls: LayerTls | undefined;
  /** Undefined without monitoring. */
  readonly exporters: ExporterSettings | undefined;
}

export function storeContext(
  given: Pick<StoreContext, "settings" | "api" | "observed" | "reconciled" | "tls">,
): StoreContext {
  const { images, nodePools: pools, cluster } = given.settings;
  const monitoring = monitoringInUse(given.settings.monitoring);
  return {
    ...given,
    image: (name) => withRegistry(images, images[name]),
    pools,
    volumeClaims: new VolumeClaims({ storageClass: cluster.storageClass, protect: cluster.protect, api: given.api }),
    exporters: monitoring && { ...monitoring, pool: pools.default },
  };
}

/** For a store whose Jobs copy its backups. */
export interface BackupContext extends StoreContext {
  /** Created when the object store has accepted the settings. */
  readonly objectStoreChecked: readonly pulumi.Resource[];
}

/** Where backups go; undefined without an object store. */
export function backupDestination({ settings, image, objectStoreChecked }: BackupContext): Destination | undefined {
  const objectStore = storeInUse(settings.objectStore);
  return objectStore && { objectStore, rcloneImage: image("rclone"), checked: objectStoreChecked };
}
