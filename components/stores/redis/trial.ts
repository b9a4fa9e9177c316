import type { Settings } from "../../settings/index.ts";
import { readFiles } from "../../kubernetes/objects/config-files.ts";
import type { TrialArgs } from "../../kubernetes/objects/trial.ts";
import { redis } from "./endpoint.ts";
import { declaredArguments } from "./pods.ts";

/** The trial of `redis.config`; undefined if it is empty. */
export function redisTrial({ redis: settings, images }: Settings): TrialArgs | undefined {
  if (Object.keys(settings.config).length === 0) return undefined;
  return {
    name: "nx-redis-trial",
    namespace: redis.namespace,
    image: images.redis,
    uid: redis.uid,
    memoryLimit: "128Mi",
    files: readFiles(import.meta.dirname, ["trial.sh"]),
    args: declaredArguments(settings),
  };
}
