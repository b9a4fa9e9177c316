import type { Reporter } from "../crossguard/report.ts";
import type { KubernetesObject } from "../kubernetes/objects.ts";
import { containerName, containersOf, podTemplateOf, type ContainerList } from "../kubernetes/pods.ts";
import { Notes, type Value } from "../kubernetes/value.ts";

/** A container for the policies beyond the Pod Security Standards; for those about images, also an image volume. */
export interface ContainerOf {
  readonly list: ContainerList | "volumes";
  readonly name: string;
  /** For exemptions; undefined if unknown. */
  readonly image: string | undefined;
  readonly value: Value;
}

/** The pods of an object for one policy. */
export interface VisiblePod {
  readonly spec: Value;
  /** Init containers and containers. */
  readonly containers: readonly ContainerOf[];
  /** They are added for debugging, and can have neither probes nor resources. */
  readonly ephemeralContainers: readonly ContainerOf[];
  /** The values that this policy could not read and must report. */
  readonly notes: Notes;
}

/** Undefined if the spec is missing or unknown. Reports an unknown spec or list of containers. */
export function visiblePod(object: KubernetesObject, reporter: Reporter): VisiblePod | undefined {
  const ofAllPolicies = new Notes();
  const spec = podTemplateOf(object)?.spec.withNotes(ofAllPolicies);
  const listed = spec?.isObject() ? containersOf(spec) : undefined;
  reporter.reportUnknownOnce(object, ofAllPolicies);
  if (spec === undefined || listed === undefined) return undefined;
  const notes = new Notes();
  const all = listed.map(({ list, value }) => ({
    list,
    name: containerName(value),
    image: value.get("image").textIfKnown(),
    value: value.withNotes(notes),
  }));
  const containers = all.filter(({ list }) => list !== "ephemeralContainers");
  const ephemeralContainers = all.slice(containers.length);
  return { spec: spec.withNotes(notes), containers, ephemeralContainers, notes };
}

export function isWindows(spec: Value): boolean {
  const os = spec.get("os", "name");
  return os.text(os.isUnknown ? "windows" : undefined) === "windows";
}

/** Whether an init container keeps running beside the main containers. */
export function isSidecar({ list, value }: ContainerOf): boolean {
  return list === "initContainers" && value.get("restartPolicy").text() === "Always";
}
