import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../settings/index.ts";
import { error, refused, type Finding } from "../../kubernetes/client/finding.ts";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { isOfDataLayer } from "../../contract/names.ts";
import { operators, type Operator, type OperatorGroup } from "./catalog.ts";
import { deploymentAt } from "./deployments.ts";
import { existingObjects, type ExistingObject } from "./existing-objects.ts";

/** Whether this program has installed an operator. A user who may not read the Deployment cannot have made it. */
const isOurs = async (cluster: ClusterApi, { namespace, deployment }: Operator): Promise<boolean> =>
  isOfDataLayer((await deploymentAt(cluster, namespace, deployment)).object?.metadata.labels);

/**
 * Settings that no longer install an operator whose objects would be left. The update would delete its roles, policies and
 * Deployment, in an order of the engine's own.
 */
export async function checkRemovals(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const candidates = operators.filter(({ isInstalled }) => !isInstalled(settings));
  const removed = await Promise.all(
    candidates.map(async (operator) => ((await isOurs(cluster, operator)) ? [operator] : [])),
  );
  if (removed.flat().length === 0) return [];
  const objects = await existingObjects(cluster);
  return removed.flat().flatMap(({ group, deployment, isUsed }) => {
    if (objects === undefined) return [error(`${deployment} would be deleted. ${unreadable}`)];
    // The update deletes its own objects itself, if no setting uses them any more.
    const left = objects.filter((object) => object.group === group && (isUsed(settings) || !object.ours));
    return left.length > 0 ? [refused(refusal(deployment, left))] : [];
  });
}

const unreadable =
  "This user may not read the objects that need it: run the update as one who may list CustomResourceDefinitions and all " +
  "objects of the operators";

/** The API group of the operator that has a Deployment or a CustomResourceDefinition of this name. */
export const groupOf = (name: string): OperatorGroup | undefined =>
  operators.find(({ group, deployment }) => name.endsWith(`.${group}`) || name.startsWith(deployment))?.group;

/**
 * Refuses to delete an operator or a CRD while objects of its kinds exist, as `pulumi destroy` would: without operator,
 * nobody would fail over, archive or finalize them; without CRD, they and their volumes would be deleted. It ignores
 * objects that the same update deletes, because those depend on the operator.
 */
export const refuseRemoval = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("refuse-removal-of-operators", async ({ name }) => {
    const all = await existingObjects(api);
    if (all === undefined) throw new Error(`${name} cannot be deleted. ${unreadable}`);
    const objects = all.filter(({ group }) => group === groupOf(name));
    if (objects.length > 0) throw new Error(refusal(name, objects));
  });

/** The message of a refused deletion. */
export function refusal(name: string, objects: readonly Pick<ExistingObject, "title">[]): string {
  const titles = objects.map(({ title }) => title);
  const shown = [...titles.slice(0, 5), ...(titles.length > 5 ? [`${titles.length - 5} more`] : [])];
  return (
    `${name} cannot be deleted while these objects exist: ${shown.join(", ")}. Move their data and delete them first; ` +
    "or restore the settings that keep the operator. If somebody else shall run the operator from now on, " +
    '"Remove" in docs/operators.md says how to hand it over.'
  );
}
