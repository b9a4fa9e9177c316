import type { Settings } from "../../../settings/index.ts";
import { layer, redis as signals } from "../signals.ts";
import type { Alert } from "./alert.ts";

const check = "kubectl --namespace nx-broker exec service/nx-redis -- sh /scripts/check.sh";

export const redisAlerts = ({ redis, monitoring }: Settings): readonly Alert[] => [
  {
    name: "BanaRedisSlotsUnserved",
    summary: "Redis serves only {{ $value }} of 16384 slots: requests for the other keys fail",
    expr: `${signals.slots} < 16384`,
    for: "2m",
    severity: "critical",
    command: check,
  },
  {
    name: "BanaRedisRefusesWrites",
    summary: "Redis answers applications with {{ $labels.err }}",
    expr: `${signals.refused} > 0`,
    for: "3m",
    severity: "critical",
    command: check,
  },
  {
    name: "BanaRedisMemoryUsed",
    summary: "A Redis node uses {{ $value | humanizePercentage }} of its memory: when it is full, it refuses writes",
    // A cache is full by design while it has enough keys to evict.
    expr:
      `${signals.memory} > ${monitoring.alerts.redisMemory / 100} ` +
      `unless on (${layer}, instance) ${signals.evictable} > ${(100 - monitoring.alerts.redisMemory) / 100}`,
    for: "10m",
    severity: "warning",
    command: check,
  },
  ...(redis.replicasPerMaster > 0
    ? ([
        {
          name: "BanaRedisReplicaMissing",
          summary: "A Redis master has no replica: if it is lost, so are its keys",
          expr: `(${signals.replicasOfMasters}) == 0`,
          for: "10m",
          severity: "warning",
          command: check,
        },
      ] as const)
    : []),
];
