import type { Settings } from "../settings/index.ts";
import { readFiles } from "../kubernetes/config-files.ts";
import type { TrialArgs } from "../kubernetes/trial.ts";
import { asArguments, preloadedLibraries, specified } from "./parameters.ts";

/** The trial of `postgresql.parameters` and `.extensions`; undefined if there are none. */
export function postgresqlTrial({ postgresql, images }: Settings): TrialArgs | undefined {
  const { parameters, extensions } = postgresql;
  if (Object.keys(parameters).length + extensions.length === 0) return undefined;
  const onOperator = postgresql.implementation === "cloudnative-pg";
  const shared_preload_libraries = preloadedLibraries(postgresql);
  return {
    name: "nx-postgresql-trial",
    namespace: "nx-persistent",
    image: onOperator ? images.cloudNativePgPostgresql : images.postgresql,
    // `postgres` in that image: initdb needs a user with a name.
    uid: onOperator ? 26 : 70,
    memoryLimit: postgresql.primary.limits.memory,
    files: readFiles(import.meta.dirname, ["trial.sh"]),
    args: asArguments({ ...specified(postgresql), shared_preload_libraries, ...parameters }),
    env: { EXTENSIONS: extensions.join(" ") },
  };
}
