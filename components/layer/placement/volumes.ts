import type { V1Node, V1PersistentVolume, V1StorageClass } from "@kubernetes/client-node";
import type { ClusterApi, List } from "../../kubernetes/client/api.ts";
import { allows } from "../../kubernetes/client/node-selection.ts";
import { zoneOf } from "./nodes.ts";
import type { Servers } from "./stores.ts";

/** The nodes on which a pod can mount its volume. */
export interface Reach {
  /** Undefined if the volume does not exist yet. */
  readonly pod?: string;
  readonly nodes: readonly V1Node[];
}

export interface Volumes {
  readonly existing: readonly V1PersistentVolume[];
  readonly storageClass: V1StorageClass | undefined;
}

/** Undefined if the user may not list them. */
export async function readVolumes(cluster: ClusterApi, className: string): Promise<Volumes | undefined> {
  const [{ object }, classes] = await Promise.all([
    cluster.lookUp<List<V1PersistentVolume>>("/api/v1/persistentvolumes"),
    cluster.itemsAt<V1StorageClass>("/apis/storage.k8s.io/v1/storageclasses"),
  ]);
  return (
    object && { existing: object.items, storageClass: classes.find(({ metadata }) => metadata?.name === className) }
  );
}

/** The nodes that a new volume will certainly serve. */
function reachOfNew({ allowedTopologies = [], volumeBindingMode }: Partial<V1StorageClass>, nodes: readonly V1Node[]) {
  const nodeSelectorTerms = allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map((each) => ({ ...each, operator: "In" })),
  }));
  const allowed = nodes.filter((node) => nodeSelectorTerms.length === 0 || allows({ nodeSelectorTerms }, node));
  // Such a class chooses a zone without asking the scheduler: all volumes may end up in the smallest one.
  return volumeBindingMode === "Immediate" ? (byZone(allowed).sort((a, b) => a.length - b.length)[0] ?? []) : allowed;
}

export const byZone = (nodes: readonly V1Node[]): V1Node[][] =>
  [...new Set(nodes.map(zoneOf))].map((zone) => nodes.filter((node) => zoneOf(node) === zone));

/** One entry for each of the servers' pods. */
export function reachOf(volumes: Volumes, namespace: string, servers: Servers, nodes: readonly V1Node[]): Reach[] {
  // Strimzi puts the number of the volume before the pod's name.
  const claim = new RegExp(`^data-(?:0-)?(${servers.prefix}-\\d+)$`);
  const bound = volumes.existing
    .flatMap(({ spec: { claimRef, nodeAffinity } = {}, status }) => {
      const pod = claim.exec(claimRef?.name ?? "")?.[1];
      if (pod === undefined || claimRef?.namespace !== namespace || status?.phase !== "Bound") return [];
      return [{ pod, nodes: nodes.filter((node) => allows(nodeAffinity?.required, node)) }];
    })
    // Claims of removed pods stay, and have the highest numbers.
    .sort((a, b) => a.pod.localeCompare(b.pod, "en", { numeric: true }));
  const unbound = { nodes: reachOfNew(volumes.storageClass ?? {}, nodes) };
  return Array.from({ length: servers.pods }, (_, index) => bound[index] ?? unbound);
}

/**
 * Pods that compete for nodes with too few places, if there are any.
 * @param places how many of the pods these nodes can take together
 */
export function crowded(reaches: readonly Reach[], places: (nodes: readonly V1Node[]) => number) {
  return reaches
    .map(({ nodes }) => ({ nodes, pods: reaches.filter((other) => other.nodes.every((node) => nodes.includes(node))) }))
    .find(({ nodes, pods }) => pods.length > places(nodes));
}
