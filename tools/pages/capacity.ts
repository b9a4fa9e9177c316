import { bytes, cores } from "../../components/layer/capacity/amounts.ts";
import { nodesNeeded } from "../../components/layer/capacity/placement.ts";
import type { Pool } from "../../components/layer/capacity/pools.ts";
import { added, sumOf, type Sum } from "../../components/layer/capacity/sums.ts";
import type { Workload } from "../../components/layer/capacity/workload.ts";
import { code, table } from "./markdown.ts";

const header = [
  "Workload",
  "Namespace",
  "Pods",
  "CPU request",
  "CPU limit",
  "Memory request",
  "Memory limit",
  "Storage",
];

const cells = ({ pods, requests, limits, storage }: Sum): string[] => [
  String(pods),
  cores(requests.cpu),
  cores(limits.cpu),
  bytes(requests.memory),
  bytes(limits.memory),
  storage === 0 ? "-" : bytes(storage),
];

const byPlace = (a: Workload, b: Workload) =>
  a.namespace.localeCompare(b.namespace, "en") || a.name.localeCompare(b.name, "en");

/** The amounts of each workload's pods together, as in the specification's "Resource Summary". */
function tableOf(workloads: readonly Workload[]): string {
  const rows = workloads
    .toSorted(byPlace)
    .map((workload) => [code(workload.name), code(workload.namespace), ...cells(sumOf(workload))]);
  return table([header, ...rows, ["**Total**", "", ...cells(added(workloads.map(sumOf)))]]);
}

/** Sizes of nodes to compare, without what other pods request on them. */
const sizes = [
  { cpu: 2, memory: 4 * 2 ** 30 },
  { cpu: 4, memory: 8 * 2 ** 30 },
  { cpu: 4, memory: 16 * 2 ** 30 },
  { cpu: 8, memory: 32 * 2 ** 30 },
];

/** How many nodes of a size have a place for all pods, and how many still do when one of them is lost. */
function nodesTable(workloads: readonly Workload[]): string {
  const rows = sizes.map((size) => {
    const needed = nodesNeeded(workloads, size);
    const counts = needed === undefined ? ["too small", "too small"] : [String(needed), String(needed + 1)];
    return [`${cores(size.cpu)} CPU, ${bytes(size.memory)}`, ...counts];
  });
  return table([["Available per node", "Nodes needed", "With one spare (N+1)"], ...rows]);
}

function poolSection({ names, nodeSelector, workloads }: Pool): string {
  const [running, jobs] = [workloads.filter(({ ends }) => !ends), workloads.filter(({ ends }) => ends)];
  const labels = Object.entries(nodeSelector).map(([key, value]) => code(`${key}=${value}`));
  return [
    `### Pool ${names.join(" and ")}`,
    `This pool consists of the nodes with ${labels.length > 0 ? labels.join(" and ") : "any labels"}.`,
    ...(running.length > 0 ? [tableOf(running)] : []),
    ...(jobs.length > 0 ? ["Jobs need these resources only while they run:", tableOf(jobs)] : []),
    nodesTable(workloads),
  ].join("\n\n");
}

/** A stack's section of docs/capacity.md. */
export const summary = (stack: string, pools: readonly Pool[]): string =>
  [`## Stack ${stack}`, ...pools.map(poolSection)].join("\n\n");
