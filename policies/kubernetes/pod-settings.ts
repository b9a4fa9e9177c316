/** How the resources of operators spell the settings of pods outside a list of containers. */
import type { Value } from "./value.ts";

const podFlags = ["hostNetwork", "hostPID", "hostIPC", "hostUsers", "automountServiceAccountToken"];

export function hasPodSettings(holder: Value): boolean {
  return (
    podFlags.some((key) => holder.get(key).isSet) ||
    securityContextKeysOf(holder).length > 0 ||
    volumesOf(holder).length > 0 ||
    hostFoldersOf(holder).length > 0 ||
    hostPortsOf(holder).length > 0
  );
}

/** Operators that wrap a chart switch their parts off in this way. */
export function isSwitchedOff(part: Value): boolean {
  return part.isMap && part.get("enabled").marked === false;
}

/** `securityContext`, `podSecurityContext`, `containerSecurityContext` and the like. */
export function securityContextKeysOf(holder: Value): readonly string[] {
  return holder
    .fields()
    .filter(
      ([key, value]) => /securityContext$/i.test(key) && (value.isMap || value.isUnknown) && !isSwitchedOff(value),
    )
    .map(([key]) => key);
}

/** The items of lists such as `volumes` and `extraVolumes`, and single volumes such as `storage: {hostPath: {...}}`. */
export function volumesOf(holder: Value): readonly Value[] {
  return holder.fields().flatMap(([key, value]) => {
    if (/volumes$/i.test(key) && value.isUnknown) return [value];
    if (/volumes$/i.test(key) && value.isList) return value.items().filter((item) => item.isMap || item.isUnknown);
    // A `spec` with a hostPath is that of a PersistentVolume.
    return key !== "spec" && value.isMap && value.get("hostPath").isMap && !isSwitchedOff(value) ? [value] : [];
  });
}

/** Folders of the node that are given as text, such as Rook's `dataDirHostPath`. */
export function hostFoldersOf(holder: Value): readonly Value[] {
  return holder
    .fields()
    .filter(([key, value]) => key.endsWith("HostPath") && value.asComplete().content()?.startsWith("/"))
    .map(([, value]) => value);
}

/** The entries that have a `hostPort`. Elsewhere, a field of that name is often the address of a server. */
export function hostPortsOf(holder: Value): readonly Value[] {
  const ports = holder.get("ports");
  return [...(ports.isList ? ports.items() : []), holder.get("hostPortConfig")].filter(
    (port) => port.isMap && port.get("hostPort").isSet && !isSwitchedOff(port),
  );
}
