import { backupStore, storeInUse, type Settings } from "../settings/index.ts";
import { kindOf, metadataOf, type PlannedResource } from "../layer/capacity/workload.ts";
import { errorUnless, type Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import type { Namespace } from "../contract/names.ts";
import { podMakers } from "../kubernetes/objects/pod-makers.ts";
import { caKey, loginKeys } from "../stores/common/object-store/secret-keys.ts";
import { anyMayExist, podSpecInForce } from "./live.ts";

/** A Secret that the settings name, and this program does not create. */
interface Named {
  readonly setting: string;
  readonly name: string;
  readonly keys: readonly string[];
  readonly namespaces: readonly Namespace[];
  /** How to create it, after `kubectl create secret`. */
  readonly create: string;
}

/** The kinds whose objects need the object store's Secrets, by namespace. */
const usersOfStore: Readonly<Partial<Record<Namespace, string>>> = {
  "nx-persistent": "ObjectStore",
  "nx-broker": "CronJob",
  "nx-search": "CronJob",
};

function secretsOfStore(settings: Settings): readonly Named[] {
  const store = storeInUse(settings.objectStore);
  if (store === undefined) return [];
  const namespaces: readonly Namespace[] = [
    ...(backupStore(settings) ? (["nx-persistent"] as const) : []),
    ...(settings.redis.backup.enabled ? (["nx-broker"] as const) : []),
    ...(settings.typesense.backup.enabled ? (["nx-search"] as const) : []),
  ];
  const { secret } = store.credentials;
  const { accessKeyId, secretAccessKey } = loginKeys;
  return [
    ...(secret === undefined
      ? []
      : [
          {
            setting: "objectStore.credentials.secret",
            name: secret,
            keys: [accessKeyId, secretAccessKey],
            namespaces,
            create: `generic ${secret} --from-literal=${accessKeyId}=ID --from-literal=${secretAccessKey}=KEY`,
          },
        ]),
    ...(store.caSecret === undefined
      ? []
      : [
          {
            setting: "objectStore.caSecret",
            name: store.caSecret,
            keys: [caKey],
            namespaces,
            create: `generic ${store.caSecret} --from-file=${caKey}=FILE`,
          },
        ]),
  ];
}

/** The logins of registries, in every namespace with pods. */
const pullSecrets = ({ pods }: Settings, planned: readonly PlannedResource[]): readonly Named[] => {
  const makers = planned.filter(({ type }) => podMakers.has(type));
  const namespaces = [...new Set(makers.map((maker) => metadataOf(maker).namespace))] as readonly Namespace[];
  return pods.imagePullSecrets.map((name) => ({
    setting: "pods.imagePullSecrets",
    name,
    keys: [".dockerconfigjson"],
    namespaces,
    create: `docker-registry ${name} --docker-server=REGISTRY --docker-username=NAME --docker-password=PASSWORD`,
  }));
};

/** Whether the Secrets that the settings name are in every namespace that needs them. */
export async function checkSecrets(
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const findings = [...secretsOfStore(settings), ...pullSecrets(settings, planned)].flatMap((secret) =>
    secret.namespaces.map(async (namespace) => {
      const text = await problemOf(cluster, secret, namespace);
      if (text === undefined) return [];
      const users = planned.filter(
        (resource) => kindOf(resource) === usersOfStore[namespace] && metadataOf(resource).namespace === namespace,
      );
      const { imagePullSecrets = [] } = (await podSpecInForce(cluster)) ?? {};
      const isInForce =
        imagePullSecrets.some(({ name }) => name === secret.name) || (await anyMayExist(cluster, users));
      return [errorUnless(isInForce, text)];
    }),
  );
  return (await Promise.all(findings)).flat();
}

async function problemOf(
  cluster: ClusterApi,
  { setting, name, keys, create }: Named,
  namespace: Namespace,
): Promise<string | undefined> {
  const path = `/api/v1/namespaces/${namespace}`;
  const secret = await cluster.lookUp<{ readonly data?: Readonly<Record<string, string>> }>(`${path}/secrets/${name}`);
  if (secret.state === "forbidden") return undefined;
  if (secret.state === "found") {
    const missing = keys.filter((key) => secret.object.data?.[key] === undefined);
    if (missing.length === 0) return undefined;
    return `${setting}: Secret ${namespace}/${name} has no key ${missing.join(" and no key ")}. Add it: \`kubectl edit secret ${name} --namespace ${namespace}\``;
  }
  // The update takes the namespace over.
  const isNew = (await cluster.lookUp(path)).state === "absent";
  const commands = [
    ...(isNew ? [`kubectl create namespace ${namespace}`] : []),
    `kubectl create secret ${create} --namespace ${namespace}`,
  ];
  return `${setting}: there is no Secret ${name} in namespace ${namespace}. Create it: \`${commands.join(" && ")}\``;
}
