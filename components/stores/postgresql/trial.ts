import { isDeepStrictEqual } from "node:util";
import type { Settings } from "../../settings/index.ts";
import { clusterImage } from "../../settings/postgresql-images.ts";
import { readFiles } from "../../kubernetes/objects/config-files.ts";
import type { TrialArgs } from "../../kubernetes/objects/trial.ts";
import { observedObject, observedPrimary } from "../../kubernetes/update/observed.ts";
import type { ObservedObjects } from "../../kubernetes/update/repairs.ts";
import type { ClusterSpec } from "./cloudnative-pg/api.ts";
import { asArguments, preloadedLibraries, specified } from "./parameters.ts";

const name = "nx-postgresql-trial";

/** The names of the parameters whose values the primary had before the trial with these arguments. */
function deployedNames(settings: Settings, observed: ObservedObjects, args: readonly string[]): string {
  // What a trial has passed is deployed afterwards. That must not change its Job in the next update.
  const [tried] = observedObject(observed, "Job", name)?.spec?.template?.spec?.containers ?? [];
  const former = tried?.env?.find((variable) => variable.name === "DEPLOYED");
  if (former && isDeepStrictEqual(tried?.args, args)) return former.value ?? "";

  const { spec = {} } = observedPrimary(observed, settings) ?? {};
  const live =
    spec.template?.spec?.containers?.[0]?.args ??
    asArguments((spec as Partial<ClusterSpec>).postgresql?.parameters ?? {});
  return Object.entries(settings.postgresql.parameters)
    .flatMap(([key, value]) => (asArguments({ [key]: value }).every((word) => live.includes(word)) ? [key] : []))
    .join(" ");
}

/** The trial of `postgresql.parameters` and `.extensions`; undefined if there are none. */
export function postgresqlTrial(settings: Settings, observed: ObservedObjects): TrialArgs | undefined {
  const { postgresql, images } = settings;
  const { parameters, extensions } = postgresql;
  if (Object.keys(parameters).length + extensions.length === 0) return undefined;
  const onOperator = postgresql.implementation === "cloudnative-pg";
  const shared_preload_libraries = preloadedLibraries(postgresql);
  const args = asArguments({ ...specified(postgresql), shared_preload_libraries, ...parameters });
  return {
    name,
    namespace: "nx-persistent",
    image: onOperator ? clusterImage(settings, postgresql.active).image : images.postgresql,
    // `postgres` in that image: initdb needs a user with a name.
    uid: onOperator ? 26 : 70,
    memoryLimit: postgresql.primary.limits.memory,
    files: readFiles(import.meta.dirname, ["trial.sh", "trial.sql"]),
    args,
    env: {
      EXTENSIONS: extensions.join(" "),
      NAMES: Object.keys(parameters).join(" "),
      DEPLOYED: deployedNames(settings, observed, args),
    },
  };
}
