import type { RedisSettings } from "../../settings/index.ts";
import { withService, type Endpoint } from "../../contract/endpoint.ts";

const port = 6379;

export const redis = withService("nx-redis", port, {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "redis" },
  ports: { redis: port, "cluster-bus": 16379 },
  tlsPorts: { redis: 6380 },
  headless: "nx-redis-headless",
  secret: "nx-redis-secret",
  /** UID and GID of all processes and volumes. */
  uid: 999,
});

/** Masters and replicas together: the cluster assigns the roles to pods, and a failover changes them. */
export const podCount = ({ masters, replicasPerMaster }: RedisSettings): number => masters * (1 + replicasPerMaster);

/** The Jobs that back up. */
export const redisBackup = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "nx-redis-backup" },
  ports: {},
} as const satisfies Endpoint;

/** The Job that restores. */
export const redisRestore = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "nx-redis-restore" },
  ports: {},
} as const satisfies Endpoint;

/** The exporters of the nodes' metrics. */
export const redisExporter = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "nx-redis-exporter" },
  ports: { metrics: 9121 },
} as const satisfies Endpoint;

/** The init Job. */
export const redisInit = {
  namespace: "nx-broker",
  pods: { "app.kubernetes.io/name": "nx-redis-cluster-init" },
  ports: {},
} as const satisfies Endpoint;
