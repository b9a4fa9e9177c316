/** What the cluster remembers of `rotation.generations`. */
import * as pulumi from "@pulumi/pulumi";
import { log, Refusal } from "../contract/messages.ts";
import { rotationMark, rotationRecord } from "../contract/rotation.ts";
import { configMap } from "../kubernetes/objects/objects.ts";
import type { LiveLayer } from "../ownership/live-layer.ts";
import { removeCommand, setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { publishedGeneration } from "../settings/rotation.ts";

type Found = Pick<LiveLayer, "read" | "former" | "owner">;

const setting = "rotation.generations";

/** Whether applications have credentials of this layer. A new layer can begin with any generation. */
const hasPublished = async ({ owner, read }: Found) =>
  owner && read({ apiVersion: "v1", kind: "ConfigMap", metadata: { namespace: "nx-backend", name: "shared-config" } });

/** @throws Refusal if the update would skip a step of a rotation, or bring a revoked generation back */
export async function checkGenerations(cluster: Found, settings: Settings): Promise<void> {
  const { generations } = settings.rotation;
  const [marked, completed] = await Promise.all(
    [rotationMark, rotationRecord].map(async (metadata) => {
      const note = await cluster.read({ apiVersion: "v1", kind: "ConfigMap", metadata });
      return (note?.["data"] as Settings["rotation"] | undefined)?.generations;
    }),
  );
  // Somebody may have deleted the mark.
  const begun = marked ?? completed;
  // A takeover keeps every password that it finds, so it would publish a revoked generation or fail to revoke one.
  if (cluster.former) {
    const inForce = completed ?? marked;
    if (generations === inForce) return;
    throw new Refusal(
      `A takeover cannot rotate passwords, and this layer has the generations ${inForce ?? 1}. Nothing was changed. Run ` +
        `${inForce === undefined ? removeCommand(setting) : setCommand(setting, inForce)}, and change the setting after the takeover.`,
    );
  }
  if (generations === begun || (begun === undefined && !(await hasPublished(cluster)))) return;
  const former = begun ?? "1";
  const last = Number(former.split(",").at(-1));
  if (generations === "1") {
    const text = `${setting}: 1 revokes generation ${last} at once. Applications that have it will fail until they restart.`;
    return last === 1 ? undefined : log.warn(text);
  }
  const refusal = (cause: string, fix: string) =>
    new Refusal(`${setting}: ${cause}. Nothing was changed. Run ${setCommand(setting, fix)}, and update.`);
  if (generations === undefined)
    throw refusal("the setting must stay, so that revoked logins are also revoked in a restored database", former);
  if (begun !== completed) throw refusal(`the update to ${former} has not finished, and must come first`, former);
  const next = former === `${last}` ? `${last},${last + 1}` : `${last}`;
  if (generations === next) return;
  // Somebody who has reverted the stack's file does not want to revoke anything.
  if (publishedGeneration(settings) <= last)
    throw refusal(
      `the applications' Secrets have generation ${last}, so ${former} cannot return to ${generations}`,
      former,
    );
  throw refusal(
    `${generations} would skip the step ${next}, which may follow once all applications have the credentials of generation ${last}`,
    next,
  );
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

/** The stores must wait for this mark. The list is empty for a layer without the setting. */
export const markRotation = (
  { rotation: { generations } }: Settings,
  opts: pulumi.ComponentResourceOptions,
): pulumi.Resource[] => (generations === undefined ? [] : [new RotationNote(rotationMark, { generations }, opts)]);

/** @param opts must wait for everything that publishes or revokes a login */
export function recordRotation({ rotation: { generations } }: Settings, opts: pulumi.ComponentResourceOptions): void {
  if (generations !== undefined) new RotationNote(rotationRecord, { generations }, opts);
}
