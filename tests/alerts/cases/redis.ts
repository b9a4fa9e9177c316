import { always, broker, type Case } from "../case.ts";

export const redisCases: readonly Case[] = [
  {
    alert: "BanaRedisSlotsUnserved",
    stack: "staging",
    when: "a master has no successor",
    series: { [`redis_cluster_slots_ok${broker('instance="a"')}`]: [16_384, 10_923] },
  },
  {
    alert: "BanaRedisSlotsUnserved",
    stack: "staging",
    when: "a master of one of two clusters has no successor",
    series: {
      [`redis_cluster_slots_ok${broker('instance="a", prometheus="staging"')}`]: [16_384, 10_923],
      [`redis_cluster_slots_ok${broker('instance="a", prometheus="test"')}`]: always(16_384),
    },
  },
  {
    alert: "BanaRedisMemoryUsed",
    stack: "staging",
    when: "a node is nearly full",
    series: {
      [`redis_memory_used_bytes${broker('instance="a"')}`]: [100, 250],
      [`redis_memory_max_bytes${broker('instance="a"')}`]: always(256),
    },
  },
  ...(
    [
      ["volatile-lru", 900, false],
      ["volatile-lru", 50, true],
      ["noeviction", 900, true],
    ] as const
  ).map(([policy, expiring, fires]): Case => ({
    alert: "BanaRedisMemoryUsed",
    stack: "staging",
    when: `a node with ${policy} is nearly full, and ${expiring} of 1000 keys have a time to live`,
    fires,
    series: {
      [`redis_memory_used_bytes${broker('instance="a"')}`]: [100, 250],
      [`redis_memory_max_bytes${broker('instance="a"')}`]: always(256),
      [`redis_db_keys${broker('instance="a", db="db0"')}`]: always(1000),
      [`redis_db_keys_expiring${broker('instance="a", db="db0"')}`]: always(expiring),
      [`redis_instance_info${broker(`instance="a", maxmemory_policy="${policy}"`)}`]: always(1),
    },
  })),
  {
    alert: "BanaRedisRefusesWrites",
    stack: "staging",
    when: "a node is full",
    series: { [`redis_errors_total${broker('instance="a", err="OOM"')}`]: { perMinute: [0, 100] } },
  },
  ...[60, 3600].map((uptime): Case => ({
    alert: "BanaRedisRefusesWrites",
    stack: "staging",
    when: `nodes that have run for ${uptime} s say that the cluster is down`,
    fires: uptime > 60,
    series: {
      [`redis_errors_total${broker('instance="a", err="CLUSTERDOWN"')}`]: { perMinute: [0, 100] },
      [`redis_uptime_in_seconds${broker('instance="a"')}`]: always(uptime),
    },
  })),
  {
    alert: "BanaRedisReplicaMissing",
    stack: "production",
    when: "a master has none",
    series: {
      [`redis_connected_slaves${broker('instance="a"')}`]: [2, 0],
      [`redis_instance_info${broker('instance="a", role="master"')}`]: always(1),
      [`redis_connected_slaves${broker('instance="b"')}`]: always(0),
      [`redis_instance_info${broker('instance="b", role="slave"')}`]: always(1),
    },
  },
];
