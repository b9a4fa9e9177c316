import type { V1StatefulSet } from "@kubernetes/client-node";
import type { Settings } from "../settings/index.ts";
import { setCommand } from "../settings/commands.ts";
import { kindOf, metadataOf, type PlannedResource } from "../layer/capacity/workload.ts";
import { refused, warning, type Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi, Sent } from "../kubernetes/client/api.ts";
import { usesCloudNativePg } from "../layer/operators/installed.ts";
import { liveObject, rolledOutImage } from "./live.ts";

/** The major version that this program is made for. */
const supported = 17;

/**
 * The major version of PostgreSQL in an image's tag: 17 of `postgres:17-alpine`, `…:17.2.0-debian-12` and `…:pg17.2`. Undefined for a
 * digest alone, a date or a name, which do not tell.
 */
export function majorOf(image: string): number | undefined {
  const tag = /:([^/:@]+)(?:@.*)?$/.exec(image)?.[1] ?? "";
  const major = Number(/^(?:v|pg|postgres(?:ql)?-?)?(\d{1,2})(?![\dA-Za-z])/.exec(tag)?.[1]);
  return major >= 9 ? major : undefined;
}

/** The fields of a `Cluster` or StatefulSet that tell the version. */
type Server = Sent<V1StatefulSet> & {
  readonly spec?: { readonly imageName?: string };
  /** What the data in the volumes is of. */
  readonly status?: { readonly pgDataImageInfo?: { readonly majorVersion?: number } };
};

const imageOf = (server: Server) => server.spec?.imageName ?? rolledOutImage(server) ?? "";

/** The major version of a server's data; undefined if nobody knows. */
function majorOfData(server: Server): number | undefined {
  const tagged = majorOf(imageOf(server));
  const actual = server.status?.pgDataImageInfo?.majorVersion ?? tagged;
  // Tags that do not name the version of the data do not name that of the next image either.
  return tagged === undefined || tagged === actual ? actual : undefined;
}

const isServer = (resource: PlannedResource) =>
  kindOf(resource) === "Cluster" ||
  (kindOf(resource) === "StatefulSet" && metadataOf(resource).namespace === "nx-persistent");

const serverImage = (settings: Settings) => (usesCloudNativePg(settings) ? "cloudNativePgPostgresql" : "postgresql");

/** Whether the image of PostgreSQL's servers is of the major version that their data is of. */
export async function checkPostgresqlVersion(
  cluster: ClusterApi,
  settings: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const isOnOperator = usesCloudNativePg(settings);
  const setting = serverImage(settings);
  const major = majorOf(settings.images[setting]);
  if (major === undefined) return [];
  const servers = await Promise.all(planned.filter(isServer).map((server) => liveObject(cluster, server)));
  const running = servers.filter(({ state }) => state !== "absent");
  const other = running
    .flatMap(({ object }) => (object ? [majorOfData(object)] : []))
    .find((each) => each !== undefined && each !== major);
  const title = `images.${setting}: ${settings.images[setting]} is PostgreSQL ${major}`;
  if (other !== undefined) {
    const harm = isOnOperator
      ? "The operator would upgrade it at once, offline and without a way back, and its new WAL would overwrite the archive"
      : "Its servers would not start";
    return [
      refused(
        `${title}, and the data is of ${other}. ${harm}. Choose an image of PostgreSQL ${other}. "Upgrade PostgreSQL" in ` +
          "docs/production.md has the way to another major version",
      ),
    ];
  }
  if (running.length > 0 || major === supported) return [];
  return [
    warning(`${title}. This program is made for PostgreSQL ${supported}; docs/versions.md says what else has run`),
  ];
}

/**
 * With `hideUnprivilegedObjects`, which partitions need, the driver of Debezium 3.0 asks for a privilege that PostgreSQL 18 has removed:
 * https://github.com/pgjdbc/pgjdbc/issues/4127. Debezium 3.7 parses old changes with the present types of their columns. A tag that tells
 * no version passes.
 */
export function checkDebeziumVersion(_: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const { images } = settings;
  const major = majorOf(images[serverImage(settings)]) ?? supported;
  const upgrade = setCommand("images.debezium", "quay.io/debezium/connect:3.8.0.Final");
  if (/:3\.7([.@-][^/]*)?$/.test(images.debezium)) {
    return Promise.resolve([
      warning(
        `images.debezium: ${images.debezium} can stop capturing all tables when a migration writes to a table and then changes ` +
          `its columns. Debezium 3.8 does not. Upgrade it: ${upgrade}`,
      ),
    ]);
  }
  if (major < 18 || !/:3\.0(\.[^/]*|@.*)?$/.test(images.debezium)) return Promise.resolve([]);
  return Promise.resolve([
    refused(`images.debezium: ${images.debezium} cannot start on PostgreSQL ${major}. Fix it with: ${upgrade}`),
  ]);
}
