/** Refuses the takeover of a hand-made layer for everything that it would drop and does not know to be harmless. */
import type { ClusterApi, ObjectReference } from "../../../kubernetes/client/api.ts";
import { isOfDataLayer } from "../../../contract/names.ts";
import type { FormerCapture } from "../facts.ts";
import { Connections } from "./connections.ts";
import { refusalOf, type Difference } from "./difference.ts";
import { differencesOfCapture } from "./events.ts";
import { inventoryOfPlan, readLive, type Layers, type Values, type Workload } from "./inventory.ts";
import { podsOf } from "./pods.ts";
import { loosenedBudgets, lostSelections } from "./selections.ts";
import { differencesOfServices } from "./services.ts";
import { specification } from "./specification.ts";
import { leavesOf, withShortHosts } from "./syntax.ts";
import { differencesOfServer } from "./workloads.ts";

/** Values that the applications would find changed at their next start. */
function overwrittenValues({ live, planned }: Layers): Difference[] {
  const object = live.like<Values>({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { namespace: "nx-backend", name: "shared-config" },
  });
  if (object === undefined) return [];
  return leavesOf(planned.like(object)?.data)
    .filter(([key, value]) => withShortHosts(object.data?.[key] ?? value) !== withShortHosts(value))
    .map(([key, value]) => ({
      object,
      name: `value of ${key}`,
      advice: `it would become ${value}. Give applications that need yours a variable of their own, then accept it`,
    }));
}

/**
 * Undefined if nothing is dropped but what the user has accepted.
 * @param inputs the objects that the program declares
 */
export async function refusalOfDifferences(
  api: ClusterApi,
  inputs: readonly ObjectReference[],
  capture?: FormerCapture,
): Promise<string | undefined> {
  const { live, forbidden } = await readLive(api);
  const planned = inventoryOfPlan(inputs);
  const layers = { live, planned };
  const replaced = live.all<Workload>("StatefulSet", "Deployment", "CronJob").flatMap((workload) => {
    const successor = planned.like(workload);
    return successor && !isOfDataLayer(workload.metadata.labels) ? [{ workload, successor }] : [];
  });
  // Carries the acceptance of what belongs to no object.
  const first = (replaced.find(({ workload }) => workload.kind === "StatefulSet") ?? replaced[0])?.workload;
  if (first === undefined) {
    const needed = forbidden.find((list) => /^(StatefulSet|Deployment) /.test(list));
    return needed && `A takeover needs the right to list ${needed}. Nothing was changed.`;
  }
  const ofServers = replaced.map(async ({ workload, successor }) => {
    const specified = workload.kind === "CronJob" ? undefined : specification[workload.metadata.name];
    if (specified === undefined) {
      return [
        { object: workload, name: "the whole object", advice: "this program has one of the same name. Rename yours" },
      ];
    }
    return differencesOfServer(
      api,
      { workload, objects: live, specified },
      { workload: successor, objects: planned, specified },
    );
  });
  const debezium = replaced.find(({ workload }) => workload.metadata.name === "nx-debezium")?.workload;
  const pods = podsOf(layers);
  const connections = new Connections(layers, pods);
  return refusalOf([
    ...(await Promise.all(ofServers)).flat(),
    ...(capture && debezium ? differencesOfCapture(debezium, capture) : []),
    ...differencesOfServices(layers, pods),
    ...lostSelections(layers, pods),
    ...loosenedBudgets(layers, pods),
    ...connections.closed(),
    ...connections.opened(),
    ...(forbidden.includes("NetworkPolicy in the layer") ? [] : connections.isolated(first)),
    ...overwrittenValues(layers),
    ...forbidden.map((list) => ({
      object: first,
      name: `unchecked ${list}`,
      advice: "you may not list them. Get that right, or have somebody check that none relies on the old pods",
    })),
  ]);
}
