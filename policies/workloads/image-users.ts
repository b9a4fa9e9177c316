import { containerName } from "../kubernetes/pods.ts";
import type { Value } from "../kubernetes/value.ts";
import type { ContainerOf, VisiblePod } from "./containers.ts";

/** All that names an image in a pod: containers of every kind, and image volumes, which go by the volume's name. */
export function imageUsersOf({ spec, containers, ephemeralContainers }: VisiblePod): readonly ContainerOf[] {
  const volumes = spec
    .get("volumes")
    .items()
    .filter((volume) => volume.get("image").isSet)
    .map((value): ContainerOf => ({
      list: "volumes",
      name: containerName(value),
      image: value.get("image", "reference").textIfKnown(),
      value,
    }));
  return [...containers, ...ephemeralContainers, ...volumes];
}

export function imageFieldOf({ list, value }: ContainerOf): Value {
  return list === "volumes" ? value.get("image", "reference") : value.get("image");
}
