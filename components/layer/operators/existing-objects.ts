import type { ClusterApi, List } from "../../kubernetes/client/api.ts";
import { isOfDataLayer } from "../../contract/names.ts";
import { groups, type OperatorGroup } from "./catalog.ts";

/** An object of an operator's kinds that is in the cluster. */
export interface ExistingObject {
  readonly group: OperatorGroup;
  /** `KIND NAMESPACE/NAME` */
  readonly title: string;
  /** Whether this program made it. */
  readonly ours: boolean;
}

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string; readonly plural: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean }[];
  };
}

interface CustomObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly { readonly apiVersion: string }[];
  };
}

/**
 * All objects of the operators' kinds, as they are now: an update deletes some before it asks. One that has such an object
 * as its owner goes with it.
 * @returns undefined if this user may not read all of them
 */
export async function existingObjects(cluster: ClusterApi): Promise<readonly ExistingObject[] | undefined> {
  const path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const { state, object: list } = await cluster.lookUpAgain<List<Definition>>(path);
  if (state === "forbidden") return undefined;
  const lists = (list?.items ?? []).map(async (definition) => {
    const group = groups.find((known) => known === definition.spec.group);
    return group === undefined ? [] : objectsOf(cluster, group, definition);
  });
  const objects = await Promise.all(lists);
  return objects.includes(undefined) ? undefined : objects.flatMap((each) => each ?? []);
}

async function objectsOf(
  cluster: ClusterApi,
  group: OperatorGroup,
  { spec: { names, versions } }: Definition,
): Promise<readonly ExistingObject[] | undefined> {
  const version = versions.find(({ served }) => served)?.name ?? "";
  const { state, object: list } = await cluster.lookUpAgain<List<CustomObject>>(
    `/apis/${group}/${version}/${names.plural}`,
  );
  if (state === "forbidden") return undefined;
  // The definition may have been deleted since it was listed.
  return (list?.items ?? [])
    .filter(({ metadata: { ownerReferences = [] } }) =>
      ownerReferences.every(({ apiVersion }) => !apiVersion.startsWith(`${group}/`)),
    )
    .map(({ metadata: { name, namespace, labels } }) => ({
      group,
      title: `${names.kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`,
      ours: isOfDataLayer(labels),
    }));
}
