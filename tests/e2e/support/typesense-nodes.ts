import { eventually } from "../../support/eventually.ts";
import { isReady, list, type Named, type Pod, tryExec } from "./kubernetes.ts";

/** Typesense's nodes, of a stack that has several. */
export const namespace = "nx-search";
export const node = (ordinal: number): Named => ({ namespace, name: `nx-typesense-${String(ordinal)}` });
export const host = (ordinal: number): string =>
  `${node(ordinal).name}.nx-typesense-headless.${namespace}.svc.cluster.local`;
/** For conditions that depend on new pods. */
export const recovery = { timeout: 300 };

export const pods = async (): Promise<Pod[]> =>
  (await list<Pod>("pods", namespace)).filter(({ metadata }) => /^nx-typesense-\d$/.test(metadata.name));

/** Waits until there are exactly `count` pods, all Ready: each knows a leader then. */
export async function ready(count: number): Promise<void> {
  await eventually(async () => {
    const all = await pods();
    expect(all.map((pod) => isReady(pod))).toEqual(Array.from({ length: count }, () => true));
  }, recovery);
}

/** Ordinals of the nodes in Pulumi.local-production.yaml. */
export const ordinals = [0, 1, 2] as const;

/** Ordinal of the node that reports itself as the Raft leader. */
export async function leader(): Promise<number> {
  return eventually(async () => {
    const states = await Promise.all(
      ordinals.map(async (ordinal) => {
        const raftState = ["bash", "-c", 'bash /scripts/http.sh "$POD_IP" /raft_stat/default_group'];
        return (await tryExec(node(ordinal), raftState, { container: "peers", timeout: 10 })).stdout;
      }),
    );
    const leading = states.findIndex((state) => state.includes("state: LEADER"));
    expect(leading).not.toBe(-1);
    return leading;
  });
}
