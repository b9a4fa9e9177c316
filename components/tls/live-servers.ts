import type { ClusterApi } from "../cluster/api.ts";
import type { PodStatus } from "../cluster/container-problems.ts";
import { modeAnnotation } from "../contract/tls.ts";
import { tlsModes, type TlsMode } from "../settings/tls.ts";
import type { Workload } from "../update/obstacles.ts";
import { servers } from "./servers.ts";

interface Servers {
  /** Their modes. */
  readonly running: readonly TlsMode[];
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
  const modes = [...pods.filter(hasMode), ...sets.filter(hasMode).map(({ spec }) => spec?.template)].map(
    (each) => each?.metadata?.annotations?.[modeAnnotation] ?? "off",
  );
  const withData = pods.filter(
    ({ metadata, spec }) =>
      metadata.name.startsWith("nx-") &&
      /-\d{1,3}$/.test(metadata.name) &&
      spec?.volumes?.some((each) => each.persistentVolumeClaim),
  );
  return { running: tlsModes.filter((mode) => modes.includes(mode)), withData };
}
