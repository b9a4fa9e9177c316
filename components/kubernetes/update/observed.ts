import type { Settings } from "../../settings/index.ts";
import type { Observed } from "./repair-reasons.ts";
import type { ObservedObjects } from "./repairs.ts";

/** An object as it was before the update. */
export const observedObject = (observed: ObservedObjects, kind: string, name: string): Observed | undefined =>
  observed[kind]?.find(({ metadata }) => metadata?.name === name);

/** The StatefulSet or `Cluster` that is to have PostgreSQL's primary. */
export const observedPrimary = (observed: ObservedObjects, { postgresql }: Settings): Observed | undefined =>
  postgresql.implementation === "cloudnative-pg"
    ? observedObject(observed, "Cluster", postgresql.active)
    : observedObject(observed, "StatefulSet", postgresql.primaryServer);

export const readyPods = (object: Observed | undefined): number =>
  object?.status?.readyReplicas ?? object?.status?.readyInstances ?? 0;
