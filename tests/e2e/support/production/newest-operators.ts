/** CloudNativePG and its plugin in the newest versions that can be built. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildNewestOperators } from "../../../../tools/local/artifacts/artifacts.ts";
import {
  newestOperatorImages,
  newestOperatorManifests,
  newestVersions,
} from "../../../../tools/local/images/newest-operators.ts";
import { readSpec } from "../../../../tools/local/node/spec.ts";
import { workersOf } from "../../../../tools/local/node/topology.ts";
import type { Reporter } from "../../../../tools/local/report.ts";
import { importImages } from "../../../../tools/local/startup.ts";
import { pidOf } from "../../../../tools/local/workers.ts";

/** Gives every node the images. Returns the settings that docs/operators.md changes to upgrade both operators. */
export async function importNewestOperators(stateDir: string, report: Reporter): Promise<Record<string, string>> {
  const control = readSpec(stateDir);
  const { images, manifests } = await buildNewestOperators({ cacheDir: control.cacheDir, report });
  for (const node of [control, ...workersOf(control)])
    await importImages(report, pidOf(node), images, `Importing the newest operators into ${node.nodeName}`);
  const release = (operator: keyof typeof newestVersions) => ({
    [`operators.${operator}.version`]: newestVersions[operator],
    [`operators.${operator}.manifest`]: join(manifests, newestOperatorManifests[operator].name),
    [`images.${operator}`]: newestOperatorImages[operator].reference,
  });
  const pluginManifest = readFileSync(join(manifests, newestOperatorManifests.barmanCloud.name));
  return {
    ...release("barmanCloud"),
    "operators.barmanCloud.sha256": createHash("sha256").update(pluginManifest).digest("hex"),
    "images.barmanCloudSidecar": newestOperatorImages.barmanCloudSidecar.reference,
    // The program knows this manifest's checksum.
    ...release("cloudNativePg"),
  };
}
