import { sizeOf } from "../kubernetes/objects/requested-size.ts";
import { settingOfClaim, shrinks } from "../kubernetes/objects/volume-sizes.ts";
import { setCommand } from "../settings/commands.ts";
import type { Succession } from "./takeover-plan.ts";

/** Why a new state cannot have the volumes that exist: they are larger than it declares. Undefined if they are not. */
export function refusalOfSizes(existing: readonly Succession[]): string | undefined {
  const larger = existing
    .filter(({ live, wanted }) => live.kind === "PersistentVolumeClaim" && shrinks(live, wanted))
    .map(({ live, wanted }) => ({ name: live.metadata.name, now: sizeOf(live), wanted: sizeOf(wanted) }));
  if (larger.length === 0) return undefined;
  const settings = larger.map(({ name, now }) => setCommand(settingOfClaim(name), now));
  return (
    "The cluster has larger volumes than the settings declare, and no volume can shrink. Nothing was changed. " +
    `${larger.map(({ name, now, wanted }) => `${name} has ${now}, not ${wanted}`).join("; ")}. ` +
    `Declare their sizes: ${[...new Set(settings)].join(", ")}.`
  );
}
