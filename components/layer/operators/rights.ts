/** Rights of CloudNativePG and its plugin where their objects are. Their manifests give them the same in the whole cluster. */
import type { ClusterApi, List } from "../../kubernetes/client/api.ts";
import { operatorsNamespace } from "../../contract/names.ts";
import type { ManifestObject, Manifests } from "./manifest.ts";
import { withVariables } from "./transform.ts";

/** Namespace of PostgreSQL, the only one with objects for them. */
const served = "nx-persistent";

/** CloudNativePG finds plugins only in a namespace that it watches. */
const watched = [served, operatorsNamespace];

const read = ["get", "list", "watch"];

interface Scope {
  /** Where the operator has all rights of its role. */
  readonly namespaces: readonly string[];
  /** Rules for the whole cluster. */
  readonly clusterWide: readonly object[];
}

/** By the name of the operator's ClusterRole. */
const scopes: Readonly<Record<string, Scope>> = {
  "cnpg-manager": {
    namespaces: watched,
    clusterWide: [
      { apiGroups: [""], resources: ["nodes"], verbs: read },
      { apiGroups: ["postgresql.cnpg.io"], resources: ["clusterimagecatalogs"], verbs: read },
      // It writes the authority of its certificate into them.
      {
        apiGroups: ["admissionregistration.k8s.io"],
        resources: ["mutatingwebhookconfigurations", "validatingwebhookconfigurations"],
        resourceNames: ["cnpg-mutating-webhook-configuration", "cnpg-validating-webhook-configuration"],
        verbs: ["get", "patch"],
      },
    ],
  },
  "plugin-barman-cloud": {
    namespaces: [served],
    // It watches these in all namespaces, and has no setting for that. It reads no Secrets: instances get the right to read theirs.
    clusterWide: [
      { apiGroups: ["barmancloud.cnpg.io"], resources: ["objectstores"], verbs: read },
      { apiGroups: ["rbac.authorization.k8s.io"], resources: ["roles", "rolebindings"], verbs: read },
    ],
  },
};

interface Binding extends ManifestObject {
  readonly roleRef: { readonly name: string };
}

/**
 * The objects for an operator's ClusterRoleBinding. Their names are new, so that an update creates them first, and deletes the former
 * binding when the operator runs with them.
 */
function bindings(object: ManifestObject): readonly ManifestObject[] {
  const { roleRef } = object as Binding;
  const scope = scopes[roleRef.name];
  if (scope === undefined) return [object];
  const { apiVersion } = object;
  const metadata = { name: `${roleRef.name}-cluster-wide` };
  return [
    { apiVersion, kind: "ClusterRole", metadata, rules: scope.clusterWide },
    { ...object, metadata, roleRef: { ...roleRef, name: metadata.name } },
    ...scope.namespaces.map((namespace) => ({
      ...object,
      kind: "RoleBinding",
      metadata: { name: `${roleRef.name}-${namespace}`, namespace },
    })),
  ];
}

const scoped = (manifest: readonly ManifestObject[]) =>
  manifest.flatMap((object) => (object.kind === "ClusterRoleBinding" ? bindings(object) : [object]));

/**
 * The manifests with these rights. They stay as they are while there are Clusters in other namespaces, which would lose their
 * operator, and for a user who may not look for them.
 */
export async function withFewerRights(
  cluster: ClusterApi,
  manifests: Manifests | undefined,
): Promise<Manifests | undefined> {
  if (manifests?.cloudNativePg === undefined) return manifests;
  const clusters = await cluster.lookUp<List<ManifestObject>>("/apis/postgresql.cnpg.io/v1/clusters");
  if (clusters.state === "forbidden") return manifests;
  if (clusters.object?.items.some(({ metadata }) => metadata.namespace !== served)) return manifests;
  return {
    ...manifests,
    cloudNativePg: scoped(manifests.cloudNativePg).map((object) =>
      object.kind === "Deployment" ? withVariables(object, { WATCH_NAMESPACE: watched.join(",") }) : object,
    ),
    ...(manifests.barmanCloud && { barmanCloud: scoped(manifests.barmanCloud) }),
  };
}
