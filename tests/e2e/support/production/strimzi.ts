/** Strimzi's images cannot be built from packages, so the user gives them: see CONTRIBUTING.md. */
import { createHash } from "node:crypto";
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { importImage, tagImage } from "../../../../tools/local/node/images.ts";
import { readSpec } from "../../../../tools/local/node/spec.ts";
import { workersOf } from "../../../../tools/local/node/topology.ts";
import { pidOf } from "../../../../tools/local/workers.ts";
import { mergeConfiguration } from "../configuration-file.ts";
import { session } from "../session.ts";

const images = {
  "operator.tar": "quay.io/strimzi/operator:1.0.1",
  "kafka.tar": "quay.io/strimzi/kafka:1.0.1-kafka-4.1.1",
};

/** Imports the images into the workers, and configures the stack to install the operator and run Kafka on it. */
export async function chooseStrimzi(): Promise<void> {
  const folder = process.env["BANA_STRIMZI"];
  if (!folder) throw new Error("set BANA_STRIMZI to a folder with manifest.yaml, operator.tar and kafka.tar");
  const control = readSpec(session().stateDir);
  // Of this machine's folders, all nodes see only the cache.
  const copies = mkdtempSync(resolve(control.cacheDir, "strimzi-"));
  try {
    for (const [file, reference] of Object.entries(images)) {
      const archive = resolve(copies, file);
      copyFileSync(resolve(folder, file), archive);
      await Promise.all(workersOf(control).map((worker) => importImage(pidOf(worker), { reference, archive })));
    }
  } finally {
    rmSync(copies, { recursive: true });
  }
  // The operator takes Cruise Control from the image of its newest Kafka.
  for (const worker of workersOf(control))
    await tagImage(pidOf(worker), images["kafka.tar"], "quay.io/strimzi/kafka:1.0.1-kafka-4.2.0");
  const manifest = resolve(folder, "manifest.yaml");
  const sha256 = createHash("sha256").update(readFileSync(manifest)).digest("hex");
  mergeConfiguration(
    JSON.stringify({
      "bana-data-layer:operators": { strimzi: { mode: "install", manifest, sha256 } },
      "bana-data-layer:kafka": {
        implementation: "strimzi",
        // With a smaller share of the machine, Strimzi's liveness probes time out during a drain, and restart the other nodes' servers.
        resources: { requests: { cpu: "500m" } },
        strimzi: { controllers: { resources: { requests: { cpu: "300m" } } } },
      },
    }),
  );
}
