/** What a change of an object restarts. A preview shows only that the object changes. */
import { isDeepStrictEqual } from "node:util";
import { majorOf } from "../../settings/postgresql-images.ts";
import type { ObjectReference } from "../client/api.ts";
import type { Workload } from "./obstacles.ts";
import { titleOf } from "./writes.ts";

type Changed = Workload & {
  readonly spec?: {
    readonly imageName?: string;
    readonly resources?: object;
    readonly postgresql?: { readonly parameters?: Readonly<Record<string, string>> };
  };
};

/** The labels of the pods that this change stops before their replacements run; undefined if it stops none. */
export function stoppedBy(before: Workload, { kind, spec }: Workload) {
  // CloudNativePG and Strimzi postpone unsafe restarts themselves, and a Deployment's pods can start on other nodes.
  const restarts = kind === "StatefulSet" && !isDeepStrictEqual(before.spec?.template, spec?.template);
  return restarts && spec?.replicas !== 0 ? spec?.selector?.matchLabels : undefined;
}

/** The parameters that PostgreSQL 17 reads only when it starts, as far as the settings allow them. */
const readAtStart = new RegExp(
  "^(max_(connections|files_per_process|(pred_)?locks_per_transaction|logical_replication_workers|notify_queue_pages|" +
    "prepared_transactions|replication_slots|wal_senders|worker_processes)|autovacuum_(max_workers|(multixact_)?freeze_max_age)|" +
    "(shared|wal|commit_timestamp|multixact_member|multixact_offset|notify|serializable|(sub)?transaction)_buffers|" +
    "huge_page(s|_size)|(dynamic_)?shared_memory_type|min_dynamic_shared_memory|track_(activity_query_size|commit_timestamp)|" +
    "wal_decode_buffer_size|debug_io_direct|ignore_invalid_pages|trace_connection_negotiation|pg_stat_statements\\.max)$",
);

function restartOfCluster(before: Changed, after: Changed): string | undefined {
  const [from, to] = [before, after].map(({ spec }) => majorOf(spec?.imageName ?? ""));
  if (from !== undefined && to !== undefined && to > from)
    return `stops all its instances for the upgrade to PostgreSQL ${to}`;
  const [now = {}, wanted = {}] = [before, after].map(({ spec }) => spec?.postgresql?.parameters);
  const changed = Object.keys({ ...now, ...wanted }).filter((name) => now[name] !== wanted[name]);
  // The first parameter of a library loads it, and the last one unloads it.
  const isAlone = (name: string) =>
    [now, wanted].some((all) => !Object.keys(all).some((other) => other.split(".")[0] === name.split(".")[0]));
  const restarting = [
    ...(["imageName", "resources"] as const).filter(
      (field) => !isDeepStrictEqual(before.spec?.[field], after.spec?.[field]),
    ),
    ...changed.filter((name) => readAtStart.test(name) || (/^(auto_explain|pgaudit)\./.test(name) && isAlone(name))),
  ];
  if (restarting.length > 0) return `restarts its instances one at a time for ${restarting.join(", ")}; writes pause`;
  return changed.length > 0 ? `reloads ${changed.join(", ")}, which takes no restart` : undefined;
}

/** "StatefulSet nx-broker/nx-redis restarts its pods, one at a time"; undefined if there is nothing to say. */
export function describeRestart(before: Changed, after: Changed & ObjectReference): string | undefined {
  const { kind, spec } = after;
  const pods = spec?.replicas === 1 ? "its only pod" : "its pods, one at a time";
  if (kind.startsWith("Kafka") && !isDeepStrictEqual(before.spec, spec))
    return `${titleOf(after)} restarts ${pods}, unless Strimzi can apply the change online`;
  const text = kind === "Cluster" ? restartOfCluster(before, after) : stoppedBy(before, after) && `restarts ${pods}`;
  return text && `${titleOf(after)} ${text}`;
}
