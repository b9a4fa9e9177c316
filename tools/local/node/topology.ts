/** Names, addresses and labels in a cluster with workers. Workers are numbered from 1; the control node is number 0. */
import path from "node:path";
import { layout, type NodeSpec } from "./spec.ts";

export const maxWorkers = 5;

/** Label and taint of every worker. Pods that do not tolerate it, such as CoreDNS, stay on the control node. */
export const workerPool = { key: "node.kubernetes.io/pool", value: "workers", effect: "NoSchedule" } as const;

/** A worker with this label can use the volumes of every zone. */
export const anyVolumeLabel = "local.bana/any-volume";

/** The network device in the control node that connects all nodes. */
export const bridge = "nodes";

// Both must match network.sh.
const addressOf = (number: number) => `10.214.0.1${number}`;
export const podCidrOf = (number: number): string => `10.244.${number}.0/24`;

/** The workers of a control node, each in a zone of its own; none in a single-node cluster. */
export function workersOf(control: NodeSpec): readonly NodeSpec[] {
  return Array.from({ length: control.workers ?? 0 }, (_, index) => {
    const number = index + 1;
    const name = `worker-${number}`;
    return {
      ...control,
      nodeName: name,
      stateDir: path.join(layout(control.stateDir).workers, name),
      // Whatever removes the control node's cgroup then also ends the workers.
      cgroup: `${control.cgroup}/${name}`,
      link: { name, hostAddress: addressOf(0), nodeAddress: addressOf(number), prefix: 24 },
      worker: { number, zone: `zone-${"abcde".charAt(index)}`, control },
    };
  });
}

/** The node that runs the control plane: this one, unless it is a worker. */
export const controlOf = (spec: NodeSpec): NodeSpec => spec.worker?.control ?? spec;
