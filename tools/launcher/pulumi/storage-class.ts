import { openClusterApi, type ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { isOfDataLayer } from "../../../components/contract/names.ts";
import { isDefault, type Claim, type StorageClass } from "../../../components/preflight/storage.ts";

const age = ({ metadata }: StorageClass) => metadata.creationTimestamp ?? "";

/**
 * The StorageClass for the data layer in a cluster of the user: that of the volumes that it has already, else the cluster's default
 * one, of which Kubernetes takes the newest. Undefined if there is none.
 */
export async function storageClassIn(cluster: ClusterApi): Promise<string | undefined> {
  const claims = await Promise.all(
    ["nx-persistent", "nx-broker", "nx-search"].map((namespace) =>
      cluster.itemsAt<Claim>(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`),
    ),
  );
  const own = claims.flat().find(({ metadata, spec }) => isOfDataLayer(metadata.labels) && spec.storageClassName);
  if (own) return own.spec.storageClassName;
  const classes = await cluster.itemsAt<StorageClass>("/apis/storage.k8s.io/v1/storageclasses");
  const [newest] = classes.filter(isDefault).sort((a, b) => age(b).localeCompare(age(a)));
  return (newest ?? (classes.length === 1 ? classes[0] : undefined))?.metadata.name;
}

/** The same for a context. Undefined if its cluster does not answer: the command that needs it says why. */
export const storageClassOf = (context: string): Promise<string | undefined> =>
  storageClassIn(openClusterApi({ context })).catch(() => undefined);
