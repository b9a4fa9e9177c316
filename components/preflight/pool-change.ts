import type { V1Node, V1PersistentVolume } from "@kubernetes/client-node";
import { isDeepStrictEqual } from "node:util";
import { refused, warning } from "../kubernetes/client/finding.ts";
import { allows, selects } from "../kubernetes/client/node-selection.ts";
import type { Check } from "./check.ts";
import { podSpecInForce } from "./live.ts";

const isOfStore = ({ spec, status }: V1PersistentVolume) =>
  status?.phase === "Bound" &&
  /^(data-(\d+-)?)?nx-.*-\d+$/.test(spec?.claimRef?.name ?? "") &&
  /^nx-/.test(spec?.claimRef?.namespace ?? "");

/** A new selector restarts a pod of every store at once, and none would start again if the new pool cannot mount its volume. */
export const checkPoolChange: Check = async (cluster, { nodePools: { stateful } }) => {
  const inForce = await podSpecInForce(cluster);
  const former = { ...stateful, nodeSelector: (inForce?.nodeSelector ?? {}) as Record<string, string> };
  if (inForce === undefined || isDeepStrictEqual(former.nodeSelector, { ...stateful.nodeSelector })) return [];
  const nodes = await cluster.itemsAt<V1Node>("/api/v1/nodes");
  const reaches = (pool: typeof stateful, { spec }: V1PersistentVolume) =>
    nodes.some((node) => selects(pool, node) && allows(spec?.nodeAffinity?.required, node));
  // One that the former pool cannot mount either must not block the way back.
  const stranded = (await cluster.itemsAt<V1PersistentVolume>("/api/v1/persistentvolumes"))
    .filter((volume) => isOfStore(volume) && reaches(former, volume) && !reaches(stateful, volume))
    .map(({ spec }) => spec?.claimRef?.name ?? "");
  if (stranded.length === 0) return [];
  const text =
    `nodePools.stateful.nodeSelector: no node of the new pool can mount the volumes ${stranded.sort().join(", ")}, so their pods ` +
    'would stop. Keep the former selector, or see docs/placement.md, "Another pool"';
  return [stateful.elastic ? warning(`${text}. An elastic pool may still get such nodes`) : refused(text)];
};
