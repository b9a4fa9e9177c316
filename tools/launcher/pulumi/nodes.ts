/** The option `--nodes`: how many nodes of an embedded cluster carry the data layer. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { layout, writeAtomically } from "../../local/node/spec.ts";
import { maxWorkers } from "../../local/node/topology.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { createState, pulumiDirectory, stateDirectory, type Target } from "./target.ts";

const recordOf = ({ name }: Target) => path.join(pulumiDirectory(name), "nodes");

/** @throws UsageError unless the text is a possible number of nodes */
export function parseNodes(text: string): number {
  if (/^[1-9]$/.test(text) && Number(text) <= maxWorkers) return Number(text);
  throw new UsageError(`--nodes is "${text}": use a number from 1 to ${maxWorkers}`);
}

/** The number of nodes of the target's embedded cluster: once chosen, it stays until `npm run down`. */
export const nodesOf = (target: Target): number =>
  existsSync(recordOf(target)) ? Number(readFileSync(recordOf(target), "utf8")) : 1;

/**
 * Chooses the number of nodes for the first start of the target's embedded cluster.
 * @throws UsageError if the cluster exists with another number
 */
export async function chooseNodes(target: Target, nodes: number): Promise<void> {
  if (target.context !== undefined)
    throw new UsageError("--nodes is for the embedded cluster, --context for your own: use one of them");
  const { name } = target;
  if (nodes === nodesOf(target)) return;
  if (existsSync(layout(stateDirectory(name)).spec)) {
    throw new UsageError(
      `The embedded cluster "${name}" was created with --nodes ${nodesOf(target)}, and its volumes are bound to their nodes. ` +
        `Start another cluster with --state NAME, or first remove this one and its data: npm run down -- --state ${name}`,
    );
  }
  await createState(target);
  await writeAtomically(recordOf(target), String(nodes));
}
