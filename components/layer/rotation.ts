/** What the cluster remembers of `rotation.generations`. */
import * as pulumi from "@pulumi/pulumi";
import { Refusal } from "../contract/messages.ts";
import { rotationMark, rotationRecord } from "../contract/rotation.ts";
import { configMap } from "../kubernetes/objects/objects.ts";
import type { LiveLayer } from "../ownership/live-layer.ts";
import { removeCommand, setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { usesGenerations } from "../settings/rotation.ts";

type Found = Pick<LiveLayer, "read" | "former">;

/** A takeover keeps every password that it finds, so it would publish a revoked generation or fail to revoke one. */
async function refuseRotationInTakeover(cluster: Found, { rotation }: Settings): Promise<void> {
  const record = await cluster.read({ apiVersion: "v1", kind: "ConfigMap", metadata: rotationRecord });
  const inForce = (record?.["data"] as Settings["rotation"] | undefined)?.generations ?? "1";
  if (inForce === (rotation.generations ?? "1")) return;
  const fix = inForce === "1" ? removeCommand("rotation.generations") : setCommand("rotation.generations", inForce);
  throw new Refusal(
    `A takeover cannot rotate passwords, and this layer has the generations ${inForce}. Nothing was changed. Run ${fix}, ` +
      "and change the setting after the takeover.",
  );
}

/** A layer whose setting was removed returns to generation 1. It must still revoke the later ones, also after a restore. */
export async function withLaterLogins(cluster: Found, settings: Settings): Promise<Settings> {
  if (cluster.former) await refuseRotationInTakeover(cluster, settings);
  if (usesGenerations(settings)) return settings;
  const mark = await cluster.read({ apiVersion: "v1", kind: "ConfigMap", metadata: rotationMark });
  return mark ? { ...settings, rotation: { generations: "1" } } : settings;
}

class RotationNote extends pulumi.ComponentResource {
  constructor(
    place: typeof rotationMark | typeof rotationRecord,
    data: Record<string, string>,
    opts: pulumi.ComponentResourceOptions,
  ) {
    super("bana:data:RotationNote", place.name, {}, opts);
    configMap(place.name, { namespace: place.namespace }, data, { parent: this });
    this.registerOutputs();
  }
}

/** The stores must wait for this mark. It is empty for a layer that has never used the setting. */
export const markRotation = (settings: Settings, opts: pulumi.ComponentResourceOptions): pulumi.Resource[] =>
  usesGenerations(settings) ? [new RotationNote(rotationMark, { used: "true" }, opts)] : [];

/** @param opts must wait for everything that publishes or revokes a login */
export function recordRotation({ rotation: { generations } }: Settings, opts: pulumi.ComponentResourceOptions): void {
  if (generations !== undefined) new RotationNote(rotationRecord, { generations }, opts);
}
