/** Containers that the kernel has killed for memory. Their logs do not say so. */
import type { PodStatus } from "../../../components/kubernetes/client/container-problems.ts";
import { ofAllStores } from "../../../components/settings/store-names.ts";

/** The settings with the resources of containers, by `POD/CONTAINER`. */
const settings = ofAllStores<readonly [RegExp, string]>({
  postgresql: [
    [/^nx-postgresql-replica-0\/postgresql$/, "postgresql.replica"],
    [/^nx-.*\/postgres(ql)?$/, "postgresql.primary"],
    [/^nx-.*\/plugin-barman-cloud$/, "postgresql.backup.resources"],
    [/^nx-.*\/pgbouncer$/, "pgbouncer.resources"],
  ],
  redis: [[/^nx-redis-.*\/redis$/, "redis.resources"]],
  kafka: [
    [/^nx-kafka-\d+\/kafka$/, "kafka.resources"],
    [/^nx-controller-\d+\/kafka$/, "kafka.strimzi.controllers.resources"],
  ],
  typesense: [[/^nx-typesense-\d+\/typesense$/, "typesense.resources"]],
}).concat([[/^nx-debezium-.*\/debezium$/, "debezium.resources"]]);

/** A line for each container whose last run ended so, also if it runs again. */
export function killedForMemory({ metadata, status }: PodStatus): string[] {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return containers.flatMap(({ name = "", state, lastState }) => {
    const { reason, finishedAt = "" } = state?.terminated ?? lastState?.terminated ?? {};
    if (reason !== "OOMKilled") return [];
    const setting = settings.find(([container]) => container.test(`${metadata.name}/${name}`))?.[1];
    const fix = setting === undefined ? "" : `. Raise the setting ${setting}.limits.memory`;
    return [`${name} ran out of memory (OOMKilled) at ${finishedAt}${fix}`];
  });
}
