import * as pulumi from "@pulumi/pulumi";
import { statusOf, type ClusterApi, type LiveObject, type ObjectReference } from "../kubernetes/client/api.ts";
import { isOfDataLayer } from "../contract/names.ts";
import { readFormer, type Former } from "./adoption.ts";
import type { Expected } from "./hand-made/read.ts";
import { savedFacts } from "./hand-made/saved.ts";
import { idOf, mark, type Marks, type Owner } from "./state-refusals.ts";

/** What a cluster has of a data layer before the program changes anything. */
export interface LiveLayer extends Marks {
  /** Passwords and IDs of the layer, if this state is to take it over. */
  readonly former?: Former;
  /** The object as it is in the cluster; undefined if there is none. */
  read(object: ObjectReference): Promise<LiveObject | undefined>;
}

const namespaceCalled = (name: string): ObjectReference => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
});

/** UID of the namespace `kube-system`; undefined if the user may not read it, which an update does not require. */
export async function clusterId(api: ClusterApi): Promise<string | undefined> {
  return (await api.lookUp<LiveObject>("/api/v1/namespaces/kube-system")).object?.metadata.uid;
}

/**
 * Looks for a data layer in the cluster.
 * @param takeOver ID of what the state is to take over
 * @param expected what servers must be like that were made by hand
 * @throws ForeignDataLayer if they cannot be taken over
 */
export async function findDataLayer(
  api: ClusterApi,
  takeOver: string | undefined,
  expected: Expected,
): Promise<LiveLayer> {
  const read = async (object: ObjectReference): Promise<LiveObject | undefined> => {
    try {
      return await api.read(object);
    } catch (error) {
      // Who only previews may read little. An update must know.
      if (pulumi.runtime.isDryRun() && statusOf(error) === 403) return undefined;
      throw error;
    }
  };
  const [cluster, marked, namespace] = await Promise.all([
    clusterId(api),
    read({ apiVersion: "v1", kind: "ConfigMap", metadata: mark }),
    read(namespaceCalled(mark.namespace)),
  ]);
  const marks = { cluster, owner: marked?.["data"] as Owner | undefined };
  return {
    ...marks,
    ...(takeOver !== undefined && takeOver === idOf(marks) && { former: await readAll(api, marks, expected) }),
    hasLayer: isOfDataLayer(namespace?.metadata.labels),
    read,
  };
}

async function readAll(api: ClusterApi, { owner }: Pick<Marks, "owner">, expected: Expected): Promise<Former> {
  // A layer with an owner has nothing left that was made by hand.
  if (owner !== undefined) return readFormer(api);
  const { readHandMade } = await import("./hand-made/read.ts");
  return readFormer(api, (await savedFacts(api)) ?? (await readHandMade(api, expected)));
}
