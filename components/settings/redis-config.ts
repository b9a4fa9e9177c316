import { hasSetting, serverParameters, type OwnedKeys } from "./server-parameters.ts";

const owned: OwnedKeys = [
  ["maxmemory", hasSetting("redis.maxmemory")],
  ["min-(replicas|slaves)-to-write", hasSetting("redis.minReplicasToWrite")],
  ["requirepass|masterauth|masteruser|user|aclfile|acl-pubsub-default", "logins come from the settings `clients`"],
  [
    "cluster-.*|replicaof|slaveof|(replica|slave)-(announce.*|read-only|ignore-.*)|syslog-.*|sentinel",
    "forming the cluster and failover depend on it",
  ],
  ["dir|appendonly|appenddirname|appendfilename|dbfilename", "the data on the volumes depends on it"],
  ["port|bind.*|tls-.*|unixsocket.*|protected-mode", "connections and probes depend on it"],
  ["rename-command|include|loadmodule|enable-.*", "the data layer's scripts need an unchanged server"],
  ["daemonize|supervised|pidfile|logfile", "the server must run as the container's process, and log to its output"],
];

const syntax = { true: "yes", false: "no", separator: " ", emptyByDefault: ["save", "notify-keyspace-events"] };

export const redisConfig = serverParameters(/^[a-z][a-z0-9_-]*$/, owned, syntax)
  .superRefine((config, context) => {
    if (!/allkeys/i.test(config["maxmemory-policy"] ?? "")) return;
    context.addIssue({
      code: "custom",
      path: ["maxmemory-policy"],
      message: "would evict BullMQ's jobs, which share the cluster with the cache",
      params: { suggestion: "volatile-lru" },
    });
  })
  .describe("Additional redis.conf directives, such as `notify-keyspace-events`. See docs/parameters.md");
