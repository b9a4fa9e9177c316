/** What a takeover does with an object that exists. */
import type { LiveObject, ObjectReference } from "../kubernetes/client/api.ts";
import { isOfDataLayer } from "../contract/names.ts";

/** An object that exists, and the one of a new state that takes its place. */
export interface Succession {
  readonly live: LiveObject;
  readonly wanted: ObjectReference;
}

export interface TakeoverStep {
  readonly verb: "kept" | "changed" | "restarted" | "recreated";
  readonly reason: string;
  /** The object must go before the new one is created. What becomes of its pods. */
  readonly deletion?: "Background" | "Orphan";
}

interface Content {
  readonly type?: string;
  readonly immutable?: boolean;
  readonly spec?: { readonly clusterIP?: string };
}

const isHeadless = ({ spec }: Content) => spec?.clusterIP === "None";

/** Kinds whose objects may be there before a layer: made beforehand, or kept for one that comes back. */
const preparations = new Set(["Namespace", "PersistentVolumeClaim"]);

/** Whether an object alone is no data layer. */
export const isPreparation = ({ kind }: Pick<LiveObject, "kind">): boolean => preparations.has(kind);

/** @param declared the object as this program makes it */
export function stepFor(live: LiveObject & Content, declared: object): TakeoverStep {
  const wanted: Content = declared;
  const recreated = (reason: string) => ({ verb: "recreated", reason, deletion: "Background" }) as const;
  if (live.kind === "Job") return recreated("runs once more, and brings its store into the declared state");
  if (isPreparation(live)) return { verb: "kept", reason: "with its content" };
  const isServer = live.kind === "StatefulSet" || live.kind === "Deployment";
  if (isOfDataLayer(live.metadata.labels)) {
    // Made again around its pods: what the former state has declared in a template would stay in it.
    return { verb: "kept", reason: "but for what other settings change", ...(isServer && { deletion: "Orphan" }) };
  }
  if (isServer) return { verb: "restarted", reason: "one pod after the other", deletion: "Orphan" };
  switch (live.kind) {
    case "CronJob":
    case "PodDisruptionBudget":
      return recreated("its fields do not go together with those of this program");
    case "Service":
      if (isHeadless(live) !== isHeadless(wanted)) return recreated("its cluster IP cannot change");
      break;
    case "Secret":
    case "ConfigMap":
      if (live.immutable === true) return recreated("with the same keys: it is immutable");
      if (live.type !== wanted.type) return recreated("with the same keys: its type cannot change");
  }
  return { verb: "changed", reason: "as this program declares it; what others have added stays" };
}

/** One line for each object. */
export function table(rows: readonly { readonly object: LiveObject; readonly step: TakeoverStep }[]): string {
  const lines = rows.map(({ object: { kind, metadata }, step: { verb, reason } }) => {
    const name = metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
    return `  ${verb.padEnd(9)}  ${kind} ${name}: ${reason}`;
  });
  return ["The takeover finds these objects:", ...lines.sort()].join("\n");
}
