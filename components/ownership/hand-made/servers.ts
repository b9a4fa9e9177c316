import type { ClusterApi, LiveObject } from "../../kubernetes/client/api.ts";
import type { Place } from "../../kubernetes/client/exec.ts";
import { isOfDataLayer, namespaces } from "../../contract/names.ts";

/** A StatefulSet or Deployment that this program has not made. */
export interface Server extends LiveObject {
  readonly metadata: LiveObject["metadata"] & { readonly namespace: string };
  readonly spec: {
    readonly replicas: number;
    readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
    readonly template: {
      readonly spec: {
        readonly containers: readonly {
          readonly name: string;
          readonly volumeMounts?: readonly {
            readonly name: string;
            readonly mountPath: string;
            readonly subPath?: string;
          }[];
        }[];
      };
    };
    readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  };
}

const kinds = ["StatefulSet", "Deployment"] as const;

/** The servers in the layer's namespaces that this program has not made, by name. */
export async function foreignServers(api: ClusterApi): Promise<ReadonlyMap<string, Server>> {
  const lists = namespaces.flatMap((namespace) =>
    kinds.map(async (kind) => {
      const items = await api.list<Server>({ apiVersion: "apps/v1", kind }, namespace);
      // The items of a list do not name their kind.
      return items.map((item) => ({ ...item, apiVersion: "apps/v1", kind }));
    }),
  );
  const foreign = (await Promise.all(lists)).flat().filter(({ metadata }) => !isOfDataLayer(metadata.labels));
  return new Map(foreign.map((server) => [server.metadata.name, server]));
}

/** The first container of one of a server's pods. @param pod its name. @default the first pod of a StatefulSet */
export const placeIn = ({ metadata: { namespace, name }, spec }: Server, pod = `${name}-0`): Place => ({
  namespace,
  pod,
  container: spec.template.spec.containers[0]?.name ?? "",
});
