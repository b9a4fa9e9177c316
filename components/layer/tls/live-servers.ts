import type { ClusterApi } from "../../kubernetes/client/api.ts";
import type { PodStatus } from "../../kubernetes/client/container-problems.ts";
import { modeAnnotation } from "../../contract/tls.ts";
import { tlsModes, type TlsMode } from "../../settings/tls.ts";
import type { Workload } from "../../kubernetes/update/obstacles.ts";
import { servers } from "./servers.ts";

interface Servers {
  /** The modes of the servers that must agree with each other. */
  readonly running: readonly TlsMode[];
  /** The pods and StatefulSets that have another mode than this one. */
  changedFrom(mode: TlsMode): readonly { readonly name: string; readonly mode: TlsMode }[];
  readonly withData: readonly PodStatus[];
}

export async function readServers(api: ClusterApi): Promise<Servers> {
  const namespaces = [...new Set(Object.values(servers).map(({ namespace }) => namespace))];
  const list = async <Item>(group: string, kind: string) =>
    (await Promise.all(namespaces.map((name) => api.itemsAt<Item>(`${group}/namespaces/${name}/${kind}`)))).flat();
  const [pods, sets] = await Promise.all([
    list<PodStatus & Workload>("/api/v1", "pods"),
    list<Workload>("/apis/apps/v1", "statefulsets"),
  ]);
  // Operators keep their servers together across any change, and Typesense's Raft is the same in all modes.
  const hasMode = ({ metadata }: Workload) =>
    /^nx-(redis|kafka|postgresql-(primary|replica))(-\d+)?$/.test(metadata?.name ?? "") &&
    metadata?.labels?.["strimzi.io/name"] === undefined;
  const modeOf = (each: Workload) =>
    ((each.spec?.template ?? each).metadata?.annotations?.[modeAnnotation] ?? "off") as TlsMode;
  const withMode = [...sets, ...pods]
    .filter(hasMode)
    .map((each) => ({ name: each.metadata?.name ?? "", mode: modeOf(each) }));
  const typesense = sets.find(({ metadata }) => metadata?.name === "nx-typesense");
  // Typesense has only two states: `offered` is the same as `off` for it.
  const typesenseFrom = (mode: TlsMode) =>
    typesense && (modeOf(typesense) === "required") !== (mode === "required")
      ? [{ name: "nx-typesense", mode: mode === "required" ? ("offered" as const) : ("required" as const) }]
      : [];
  const withData = pods.filter(
    ({ metadata, spec }) =>
      metadata.name.startsWith("nx-") &&
      /-\d{1,3}$/.test(metadata.name) &&
      spec?.volumes?.some((each) => each.persistentVolumeClaim),
  );
  return {
    running: tlsModes.filter((mode) => withMode.some((each) => each.mode === mode)),
    changedFrom: (mode) => [...withMode.filter((each) => each.mode !== mode), ...typesenseFrom(mode)],
    withData,
  };
}
