import type { NodePool, OperatorsSettings } from "../../settings/index.ts";
import { strimziNamespace } from "../../contract/names.ts";
import type { ManifestObject } from "./manifest.ts";
import { deployment, disruptionBudget, imageIn, labeled, withVariables } from "./transform.ts";

export interface StrimziArgs {
  readonly manifest: readonly ManifestObject[];
  readonly settings: OperatorsSettings["strimzi"];
  /** The reference of an image of the manifest in the registry or mirror. */
  readonly image: (reference: string) => string;
  readonly pool: NodePool;
}

/** Namespace of Kafka, the only one with objects for the operator. */
const watched = "nx-broker";

/** The operator's rights on objects of its own; all its other RoleBindings are for what it watches. */
const ownRole = "strimzi-cluster-operator-leader-election";

/** Variables of the operator. */
const environment = {
  STRIMZI_NAMESPACE: watched,
  STRIMZI_POD_SECURITY_PROVIDER_CLASS: "restricted",
  // The flows of this program are all connections. The operator's policies would open 9092 to everybody.
  STRIMZI_NETWORK_POLICY_GENERATION: "false",
};

/** The manifest has none, and on a busy node its liveness probe would kill the operator during every start. */
const startupProbe = { httpGet: { path: "/healthy", port: "http" }, timeoutSeconds: 5, failureThreshold: 30 };

interface Binding {
  readonly subjects: readonly { readonly kind: string }[];
}

/** A RoleBinding or ClusterRoleBinding for the operator's account, where it is. */
function bound(object: ManifestObject): ManifestObject {
  const { subjects } = object as unknown as Binding;
  return {
    ...object,
    subjects: subjects.map((subject) =>
      subject.kind === "ServiceAccount" ? { ...subject, namespace: strimziNamespace } : subject,
    ),
  };
}

function placed(object: ManifestObject): ManifestObject {
  const inNamespace = (namespace: string) => ({ ...object, metadata: { ...object.metadata, namespace } });
  switch (object.kind) {
    case "CustomResourceDefinition":
    case "ClusterRole":
      return object;
    case "ClusterRoleBinding":
      return bound(object);
    case "RoleBinding":
      return bound(inNamespace(object.metadata.name === ownRole ? strimziNamespace : watched));
    default:
      return inNamespace(strimziNamespace);
  }
}

/** The objects of Strimzi's operator in a namespace of its own, with rights in that of Kafka. */
export function strimziObjects({ manifest, settings, image, pool }: StrimziArgs): readonly ManifestObject[] {
  const objects = manifest.filter(({ kind }) => kind !== "Namespace").map(placed);
  const operator = objects.find(({ kind }) => kind === "Deployment");
  return [
    ...objects.map((object) =>
      object === operator
        ? deployment(withVariables(object, environment), {
            image: image(imageIn(object)),
            replicas: settings.replicas,
            resources: settings.resources,
            pool,
            env: {},
            container: { startupProbe },
            scratch: "16Mi",
          })
        : object,
    ),
    ...(operator && settings.replicas > 1 ? [disruptionBudget(operator)] : []),
  ].map(labeled);
}
