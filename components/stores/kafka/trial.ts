import type { Settings } from "../../settings/index.ts";
import { readFiles } from "../../kubernetes/objects/config-files.ts";
import type { TrialArgs } from "../../kubernetes/objects/trial.ts";
import { commonProperties, uid } from "./statefulset/pods.ts";

/** The trial of `kafka.config`; undefined if it is empty. Strimzi writes its own file, so the StatefulSet's stands in for it. */
export function kafkaTrial({ kafka, images }: Settings): TrialArgs | undefined {
  if (Object.keys(kafka.config).length === 0) return undefined;
  return {
    name: "nx-kafka-trial",
    namespace: "nx-broker",
    image: images.kafka,
    uid,
    memoryLimit: "512Mi",
    files: { ...readFiles(import.meta.dirname, ["trial.sh"]), "server.properties": commonProperties(kafka) },
  };
}
