import * as pulumi from "@pulumi/pulumi";
import { setCommand } from "../../settings/commands.ts";
import type { Namespace } from "../../contract/names.ts";
import { configMap } from "./objects.ts";

export interface ImplementationMarkerArgs {
  /** Section of the settings, such as `postgresql`. */
  readonly section: string;
  readonly namespace: Namespace;
  readonly implementation: string;
}

interface Marked {
  readonly data?: { readonly implementation?: string };
}

/**
 * @param before inputs of the marker before the update
 * @param after inputs of the marker after the update
 * @throws Error if another implementation would replace the one that has the data
 */
export function refuseOtherImplementation(section: string, before: Marked, after: Marked): void {
  const [now, wanted] = [before.data?.implementation, after.data?.implementation];
  if (now === undefined || now === wanted) return;
  const guide = section === "kafka" ? 'docs/kafka-on-strimzi.md, "What is protected"' : "docs/move-postgresql.md";
  throw new Error(
    `${section} runs on ${now}, and its data stays there: ${String(wanted)} would start empty. ` +
      `Set it back with ${setCommand(`${section}.implementation`, now)}. ` +
      `To move the data, see ${guide}`,
  );
}

/** A ConfigMap that tells which implementation has a store's data. A change is refused, already in previews. */
export class ImplementationMarker extends pulumi.ComponentResource {
  constructor(name: string, args: ImplementationMarkerArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:ImplementationMarker", name, {}, opts);
    const { section, namespace, implementation } = args;
    const guard = new pulumi.ResourceHook(
      `${name}-refuse-other`,
      ({ oldInputs, newInputs }) => {
        refuseOtherImplementation(section, oldInputs as Marked, newInputs as Marked);
      },
      { onDryRun: true },
    );
    configMap(name, { namespace }, { implementation }, { parent: this, hooks: { beforeUpdate: [guard] } });
    this.registerOutputs();
  }
}
