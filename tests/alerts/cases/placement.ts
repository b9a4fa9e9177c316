import { always, broker, type Case, type Values } from "../case.ts";

/** The nodes of a store's pods before and after, a letter each; `-` for a pod without a node. */
function moving(store: string, before: string, after: string): Record<string, Values> {
  const series = (n: number, node: string) =>
    `kube_pod_info${broker(`pod="${store}-${n}", node="${node.replace("-", "")}"`)}`;
  return Object.fromEntries(
    [...before].flatMap((from, n): [string, Values][] =>
      from === after[n]
        ? [[series(n, from), always(1)]]
        : [
            [series(n, from), [1, "gone"]],
            [series(n, after.charAt(n)), ["gone", 1]],
          ],
    ),
  );
}

const zones = (byNode: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(byNode).map(([node, zone]) => [
      `kube_node_labels{node="${node}", label_topology_kubernetes_io_zone="${zone}"}`,
      always(1),
    ]),
  );

const cases: readonly Omit<Case, "alert" | "stack">[] = [
  { when: "two controllers share a node", series: moving("nx-controller", "abc", "abb") },
  { when: "a node has four of Redis' nine pods", series: moving("nx-redis", "aaabbbccc", "aaaabbccc") },
  {
    when: "two brokers share a zone",
    series: { ...moving("nx-kafka", "abc", "abd"), ...zones({ a: "x", b: "y", c: "z", d: "x" }) },
  },
  { when: "pods wait for their nodes", fires: false, series: moving("nx-redis", "aaabbbccc", "aaabb----") },
  { when: "there is only one node", fires: false, series: moving("nx-kafka", "aaa", "aaa") },
  {
    when: "there is only one zone",
    fires: false,
    series: { ...moving("nx-kafka", "abc", "abc"), ...zones({ a: "x", b: "x", c: "x" }) },
  },
];

export const placementCases = cases.map((each): Case => ({
  alert: "BanaSinglePointOfFailure",
  stack: "production",
  ...each,
}));
