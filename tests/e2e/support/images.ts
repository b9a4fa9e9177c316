import { join } from "node:path";
import { screenReporter } from "../../../tools/launcher/terminal/report.ts";
import { buildImages } from "../../../tools/local/artifacts/artifacts.ts";
import type { Image } from "../../../tools/local/images/image.ts";
import { readSpec } from "../../../tools/local/node/spec.ts";
import { importImages } from "../../../tools/local/startup.ts";
import { pidOf } from "../../../tools/local/workers.ts";
import { session } from "./session.ts";

/** Builds images that the cluster does not get at its start, and imports them. */
export async function addImages(...images: readonly Image[]): Promise<void> {
  const node = readSpec(session().stateDir);
  const report = screenReporter(join(session().checkout, ".state", "logs"));
  const archives = await buildImages({ cacheDir: node.cacheDir, report }, images);
  await importImages(report, pidOf(node), archives, "Importing further images");
}
