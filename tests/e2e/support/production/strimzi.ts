/** Strimzi's images cannot be built from packages, so the user gives them: see CONTRIBUTING.md. */
import { createHash } from "node:crypto";
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { importImage } from "../../../../tools/local/node/images.ts";
import { readSpec } from "../../../../tools/local/node/spec.ts";
import { workersOf } from "../../../../tools/local/node/topology.ts";
import { pidOf } from "../../../../tools/local/workers.ts";
import { mergeConfiguration } from "../configuration-file.ts";
import { kubectl, list, type KubernetesObject, type Pod } from "../kubernetes.ts";
import { session } from "../session.ts";

/** The name without Kafka's version. The embedded cluster cannot pull Apache's image, but Strimzi's has the same tools in the same folder. */
export const kafkaImages = "quay.io/strimzi/kafka:1.0.1-kafka-";

const images = {
  "operator.tar": "quay.io/strimzi/operator:1.0.1",
  "kafka-4.1.1.tar": `${kafkaImages}4.1.1`,
  // The operator also takes Cruise Control from this image.
  "kafka-4.2.0.tar": `${kafkaImages}4.2.0`,
};

/** Imports the images into the workers, and configures the stack to install the operator and run Kafka on it. */
export async function chooseStrimzi(): Promise<void> {
  const folder = process.env["BANA_STRIMZI"];
  if (!folder) throw new Error(`set BANA_STRIMZI to a folder with manifest.yaml, ${Object.keys(images).join(", ")}`);
  const control = readSpec(session().stateDir);
  // Of this machine's folders, all nodes see only the cache.
  const copies = mkdtempSync(resolve(control.cacheDir, "strimzi-"));
  try {
    for (const [file, reference] of Object.entries(images)) {
      const archive = resolve(copies, file);
      copyFileSync(resolve(folder, file), archive);
      // One worker at a time, because each import has a time limit and these images are large.
      for (const worker of workersOf(control)) await importImage(pidOf(worker), { reference, archive });
    }
  } finally {
    rmSync(copies, { recursive: true });
  }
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

const namespace = "nx-broker";

/** The pods of the brokers and controllers. */
export async function kafkaServers(): Promise<Pod[]> {
  const pods = await list<Pod>("pods", namespace);
  return pods.filter(({ metadata }) => metadata.labels?.["strimzi.io/name"] === "nx-kafka");
}

/** The Kafka version that a server logged when it started. */
export async function loggedVersion({ metadata }: Pod): Promise<string | undefined> {
  const log = await kubectl(["logs", metadata.name, "--namespace", namespace, "--container=kafka"]);
  return /Kafka version: (\S+)/.exec(log)?.[1];
}

interface Event extends KubernetesObject {
  readonly reason: string;
  readonly involvedObject: { readonly name: string };
}

/** The name of each broker or controller, once for each pod that it has been given since this time. */
export async function serversScheduledSince(time: number): Promise<string[]> {
  return (await list<Event>("events", namespace))
    .filter(({ reason, metadata }) => reason === "Scheduled" && Date.parse(metadata.creationTimestamp) >= time)
    .map(({ involvedObject }) => involvedObject.name)
    .filter((name) => /^nx-(kafka|controller)-\d+$/.test(name))
    .sort();
}
