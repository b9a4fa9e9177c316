import { isClusterScoped } from "../kubernetes/objects.ts";
import type { Exemption, Occurrence, Subject } from "./exemption.ts";
import { matches } from "./settings.ts";

/** Whether an exemption is meant for a violation, expired or not. */
export function covers(
  exemption: Exemption,
  subject: Subject,
  controls: readonly string[],
  { container, value }: Occurrence,
): boolean {
  const { images } = exemption;
  return (
    fits(exemption.namespace, isClusterScoped(subject.kind) ? "" : subject.namespace) &&
    fits(exemption.kind, subject.kind) &&
    fits(exemption.name, subject.name) &&
    (exemption.control === undefined || controls.some((control) => fits(exemption.control, control))) &&
    fits(exemption.container, container?.name) &&
    fits(exemption.value, value) &&
    (images === undefined || images.some((image) => fits(image, container?.image)))
  );
}

function fits(wildcard: string | undefined, text: string | undefined): boolean {
  return wildcard === undefined || (text !== undefined && matches(wildcard, text));
}
