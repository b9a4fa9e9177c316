import * as z from "zod";
import { count, duration, labelKey, labelValue, quantity } from "./fields.ts";

const toleration = z.strictObject({
  key: labelKey().optional().describe("Key of the taint. Matches every taint if omitted"),
  operator: z
    .enum(["Equal", "Exists"])
    .optional()
    .describe("How the toleration matches the taint's value. Defaults to `Equal`"),
  value: labelValue().optional().describe("Value of the taint, for `Equal`"),
  effect: z
    .enum(["NoSchedule", "PreferNoSchedule", "NoExecute"])
    .optional()
    .describe("Effect of the taint. Matches every effect if omitted"),
  tolerationSeconds: duration("seconds", 0, 86400)
    .optional()
    .describe("Seconds for which the pod stays on a node after the node gets a `NoExecute` taint"),
});

const nodes = z.strictObject({
  count: count(1, 1000).describe("Number of nodes"),
  cpu: quantity().meta({ placeholder: "3500m" }).describe("Allocatable CPU per node, minus the requests of other pods"),
  memory: quantity()
    .meta({ placeholder: "14Gi" })
    .describe("Allocatable memory per node, minus the requests of other pods"),
});

const nodePool = (name: string) =>
  z.strictObject({
    nodeSelector: z
      .record(labelKey(), labelValue())
      .describe("Node selector of the pods; `{}` allows any node")
      .default({ "node.kubernetes.io/pool": name }),
    tolerations: z.array(toleration).describe("Tolerations of the pods").default([]),
    nodes: nodes
      .optional()
      .describe(
        "Size of the pool. If you set it, every preview and update checks that the pods fit. See docs/capacity.md",
      ),
  });

const elastic = z
  .boolean()
  .optional()
  .describe(
    "Set this if your provider adds a node whenever a pod needs one, through an autoscaler or a surge upgrade. See docs/placement.md",
  );

type NodeLabels = Readonly<Record<string, string>>;

/** Whether two node selectors are the same. */
export function sameNodes(a: NodeLabels, b: NodeLabels): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => a[key] === b[key]);
}

export const nodePools = z
  .strictObject({
    stateful: nodePool("stateful").extend({ elastic }).prefault({}).describe("Node pool for the data stores"),
    default: nodePool("default").prefault({}).describe("Node pool for operators, exporters and Jobs"),
  })
  .superRefine(({ stateful, default: other }, context) => {
    if (stateful.nodes === undefined || other.nodes === undefined) return;
    if (!sameNodes(stateful.nodeSelector, other.nodeSelector)) return;
    context.addIssue({
      code: "custom",
      path: ["default", "nodes"],
      message:
        "are the nodes of nodePools.stateful, which has the same nodeSelector: they are declared there for all pods",
      params: { remove: true },
    });
  });

export type NodePool = z.output<typeof nodePools>["stateful"];
