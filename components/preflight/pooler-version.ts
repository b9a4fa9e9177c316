/** Warns when PgBouncer's version changes what happens to the `search_path` that a client sends when it connects. */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { kindOf, type PlannedResource } from "../layer/capacity/workload.ts";
import type { ClusterApi, Sent } from "../kubernetes/client/api.ts";
import { warning } from "../kubernetes/client/finding.ts";
import { setCommand } from "../settings/commands.ts";
import { mustIgnoreSearchPath, pgbouncerVersion } from "../settings/pgbouncer-version.ts";
import type { Check } from "./check.ts";
import { liveObject } from "./live.ts";

type Pooler = Sent<{ spec: { pgbouncer: { parameters: { ignore_startup_parameters: string } } } }>;

/** The value of `ignore_startup_parameters` in each of CloudNativePG's poolers that exists. */
async function ignoredByPoolers(cluster: ClusterApi, planned: readonly PlannedResource[]): Promise<string[]> {
  const poolers = planned.filter((each) => kindOf(each) === "Pooler");
  const live = await Promise.all(poolers.map((each) => liveObject(cluster, each)));
  return live.flatMap(({ object }) =>
    object ? [(object as Pooler).spec?.pgbouncer?.parameters?.ignore_startup_parameters ?? ""] : [],
  );
}

/** The same for the pooler in front of the StatefulSets. */
async function ignoredByDeployment(cluster: ClusterApi): Promise<string[]> {
  const { object } = await cluster.lookUp<Sent<V1ConfigMap>>(
    "/api/v1/namespaces/nx-persistent/configmaps/nx-pgbouncer",
  );
  return object ? [/^ignore_startup_parameters *=(.*)/m.exec(object.data?.["pgbouncer.ini"] ?? "")?.[1] ?? ""] : [];
}

export const checkPoolerVersion: Check = async (cluster, { images, postgresql }, planned) => {
  const isOperated = postgresql.implementation === "cloudnative-pg";
  const key = isOperated ? "cloudNativePgPooler" : "pgbouncer";
  const [setting, image] = [`images.${key}`, images[key]];
  const version = pgbouncerVersion(image);
  const risk = "applies a client's search_path to only some of its queries";
  if (version === undefined) {
    return [
      warning(
        `${setting}: the tag does not show PgBouncer's version, so the program configures it as 1.25 or older. With that ` +
          `configuration, 1.26 or later ${risk}. Start the tag with the version, as in NAME:1.26.1 or NAME:1.26.1@sha256:DIGEST`,
      ),
    ];
  }
  if (version === "1.26.0") {
    const fix = setCommand(setting, image.replace(/1\.26\.0[^/]*$/, "1.26.1"));
    return [warning(`${setting}: PgBouncer 1.26.0 ${risk}, and no setting prevents this. Upgrade it: ${fix}`)];
  }
  if (!mustIgnoreSearchPath(image)) return [];
  // The running image would not show the change for a layer that an earlier release deployed with 1.26.1.
  const ignored = await (isOperated ? ignoredByPoolers(cluster, planned) : ignoredByDeployment(cluster));
  if (ignored.every((list) => list.includes("search_path"))) return [];
  return [
    warning(
      `${setting}: after this update, PgBouncer ${version} ignores the search_path that a client sends when it connects ` +
        "(currentSchema in JDBC), without an error. Set it for the role instead: `alter role NAME set search_path = SCHEMA, public`. " +
        'See "The search path" in docs/pooling.md',
    ),
  ];
};
