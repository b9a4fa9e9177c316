/** What a data layer from before the first release needs, so that an update can continue it. */
import type { ClusterApi, LiveObject, PatchOperation } from "../../../components/kubernetes/client/api.ts";
import { declaredObjects } from "../drift/declared.ts";
import type { ExportedState } from "../drift/exported-state.ts";

type FieldManagers = NonNullable<LiveObject["metadata"]["managedFields"]>;

/** Earlier versions created objects under this name, and without server-side apply. */
const isCreator = ({ manager, operation, subresource = "" }: FieldManagers[number]): boolean =>
  manager === "pulumi-kubernetes" && operation === "Update" && subresource === "";

/**
 * Hands the fields of such objects over to the name under which the state applies them. The provider does so only in an update: the
 * preview before it would keep each field that the new version removes, and fail where it contradicts a new one.
 */
export async function handOverFields(api: ClusterApi, state: ExportedState): Promise<void> {
  const created = declaredObjects(state).filter(({ recorded }) => recorded.metadata.managedFields?.some(isCreator));
  await Promise.all(
    created.map(async (object) => {
      const live = await api.read(object);
      const operations = handover(live?.metadata.managedFields ?? [], String(object.recorded["__fieldManager"]));
      if (operations.length > 0) await api.patch(object, operations);
    }),
  );
}

/** Makes the creator's entry in an object's managed fields one of the manager that applies the object. */
export const handover = (managers: FieldManagers, applying: string): PatchOperation[] =>
  managers.flatMap((entry, index) => {
    const place = `/metadata/managedFields/${index}`;
    if (!isCreator(entry) || managers.some(({ manager }) => manager === applying)) return [];
    return [
      { op: "test", path: `${place}/manager`, value: entry.manager },
      { op: "replace", path: `${place}/manager`, value: applying },
      { op: "replace", path: `${place}/operation`, value: "Apply" },
    ];
  });

/** What an update of this layer cannot keep, for the user; undefined if it keeps everything. */
export function lostWithUpdate(state: ExportedState): readonly string[] | undefined {
  const hadImitation = declaredObjects(state).some(
    ({ kind, recorded }) => kind === "StatefulSet" && JSON.stringify(recorded).includes("/typesense-stand-in:"),
  );
  if (!hadImitation) return undefined;
  return [
    "Typesense starts without documents: an earlier version ran an imitation of it here, whose files the real server cannot read.",
    "    Index your documents again. The old files stay in the volume.",
  ];
}
