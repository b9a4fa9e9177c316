import { expect } from "@jest/globals";
import { spawnSync } from "node:child_process";
import path from "node:path";

const component = path.resolve(import.meta.dirname, "../../../components/stores/redis");
const programs = ["plan-cluster.awk", "placement.awk"].flatMap((name) => ["-f", path.join(component, "plan", name)]);

/** A node as the others see it. */
export interface Node {
  readonly id: string;
  readonly host: string;
  readonly ip: string;
  readonly machine: string;
  readonly slots: string;
  /** Id of its master. */
  readonly master?: string;
  readonly link?: string;
  /** Seconds since a replica lost its master. */
  readonly down?: number;
  /** What a replica has received from its master. */
  readonly offset?: number;
  /** Whether it has no keys. */
  readonly empty?: boolean;
  readonly state?: string;
  /** Ids of the nodes that it knows; all by default. */
  readonly knows?: readonly string[];
}

export const hostOf = (n: number) => `nx-redis-${String(n)}.headless`;
export const node = (n: number, own: Partial<Node> = {}): Node => ({
  id: `id${String(n)}`,
  host: hostOf(n),
  ip: `10.0.0.${String(n)}`,
  machine: `machine${String(n)}`,
  slots: "",
  ...own,
});

/** A node's line in an answer to CLUSTER NODES. */
export function line(
  seen: Node,
  myself: boolean,
  flags = seen.master === undefined ? "master" : "slave",
  link = "connected",
) {
  const own = myself ? `myself,${flags}` : flags;
  return `view ${seen.id} ${seen.ip}:6379@16379,${seen.host} ${own} ${seen.master ?? "-"} 0 0 1 ${link} ${seen.slots}`;
}

/** Runs the planner on its input. */
export function planOf(masters: number, replicas: number, input: readonly string[]): string[] {
  const values = { masters, replicas, port: 6379 };
  const variables = Object.entries(values).flatMap(([name, value]) => ["-v", `${name}=${String(value)}`]);
  const { status, stdout, stderr } = spawnSync("awk", [...variables, ...programs], {
    input: `${input.join("\n")}\n`,
    encoding: "utf8",
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout.trimEnd().split("\n");
}

/** Runs the planner for these nodes; `others` are additional lines of every view. */
export function plan(
  masters: number,
  replicas: number,
  nodes: readonly Node[],
  others: readonly string[] = [],
): string[] {
  const input = nodes.flatMap((one) => [
    `node ${one.host} ${one.ip} ${one.machine} ${one.state ?? "ok"} ${one.link ?? (one.master ? "up" : "-")} ` +
      `${String(one.down ?? "-")} ${String(one.offset ?? "-")} ${one.empty === true ? "-" : "keys=1"}`,
    ...nodes
      .filter((seen) => seen === one || (one.knows?.includes(seen.id) ?? true))
      .map((seen) => line(seen, seen === one)),
    ...others,
  ]);
  return planOf(masters, replicas, input);
}

export const thirds = ["0-5461", "5462-10923", "10924-16383"];
export const three = thirds.map((slots, n) => node(n, { slots }));
export const unacquainted = { knows: [] };
