import type { RedisSettings } from "../../settings/index.ts";
import type { Connection } from "../../contract/connection.ts";
import { serviceHost } from "../../contract/names.ts";
import type { Files } from "../../kubernetes/objects/config-files.ts";
import {
  configFiles,
  inMemory,
  literal,
  secretFiles,
  type JobPodArgs,
  type PodArgs,
} from "../../kubernetes/objects/pod.ts";
import { podHosts } from "../../kubernetes/objects/stateful-set.ts";
import { probe, shell, type StorePodArgs } from "../common/pod.ts";
import { podCount, redis, redisInit } from "./endpoint.ts";
import type { RedisTransport } from "./transport.ts";

export const initName = redisInit.pods["app.kubernetes.io/name"];

const scripts = "/scripts";
const data = "/data";
const run = "/run/redis";
const credentials = "/credentials";

/** DNS names of all nodes, by ordinal. */
export const nodeHosts = (settings: RedisSettings): string[] =>
  podHosts(redis.name, redis.headless, redis.namespace, podCount(settings));

/** Seed addresses for clients. */
export const nodeAddresses = (settings: RedisSettings, port: number): string[] =>
  nodeHosts(settings).map((node) => `${node}:${port}`);

/** The declared cluster in the files that cluster.sh reads. Running nodes reread them: an added node restarts no other. */
export const declaration = (settings: RedisSettings): Files => ({
  hosts: `${nodeHosts(settings).join(" ")}\n`,
  masters: `${settings.masters}\n`,
  "replicas-per-master": `${settings.replicasPerMaster}\n`,
});

const options = (parameters: Readonly<Record<string, string | number>>): string[] =>
  Object.entries(parameters).flatMap(([option, value]) => [`--${option}`, String(value)]);

const specified = ({ maxmemory }: RedisSettings) => ({
  "cluster-enabled": "yes",
  "cluster-config-file": `${data}/nodes.conf`,
  "cluster-node-timeout": 5000,
  appendonly: "yes",
  appendfsync: "everysec",
  maxmemory,
  "maxmemory-policy": "noeviction",
});

/** Departures from the specification; docs/departures.md gives the reasons. Kubernetes expands `$(NAME)`. */
const departures = (transport: RedisTransport) => ({
  dir: data,
  ...transport.options,
  save: "",
  "cluster-require-full-coverage": "no",
  // A replica that Redis moves to another master could be elected before it has any of its keys.
  "cluster-allow-replica-migration": "no",
  "cluster-announce-ip": "$(POD_IP)",
  "cluster-announce-hostname": `$(POD_NAME).${serviceHost(redis.headless, redis.namespace)}`,
  "cluster-preferred-endpoint-type": "hostname",
  // Tells the init Job which pods share a node or a zone: a setting of free text that `CONFIG GET` returns. Syslog is
  // off. Kubernetes 1.35 and later give each pod its node's zone as a label.
  "syslog-ident": "$(ZONE)/$(NODE_NAME)",
});

/** A file that running nodes follow, and no argument: the setting is needed while pods are lost, when no other may restart. */
export const durability = ({ minReplicasToWrite }: RedisSettings): Files => ({
  "min-replicas-to-write": `${minReplicasToWrite}\n`,
});

/** `redis.config` as arguments of redis-server. */
export const declaredArguments = ({ config }: RedisSettings): string[] => options(config).map(literal);

/** Arguments of redis-server, without the password. The last value of an option counts. */
export const serverArguments = (settings: RedisSettings, transport: RedisTransport): string[] => [
  ...options({ ...specified(settings), ...departures(transport) }),
  ...declaredArguments(settings),
];

/** Any node sees what is wrong with the cluster. */
export const clusterCheck: Connection["check"] = {
  pod: `service/${redis.name}`,
  container: "redis",
  command: shell("check.sh"),
};

const environment = { PORT: String(redis.port), CREDENTIALS: credentials };
const volumes = {
  scripts: configFiles(redis.name),
  credentials: secretFiles(redis.secret),
};

export type NodePodArgs = StorePodArgs<RedisSettings, RedisTransport>;

/** The pod of one node. A new password does not restart it: ready.sh applies it to the running server. */
export function nodePod({ settings, image, pool, checksums, transport }: NodePodArgs): PodArgs {
  return {
    labels: redis.pods,
    checksums,
    pool,
    spread: redis.pods,
    acrossZones: true,
    uid: redis.uid,
    gracePeriod: 120,
    // The server would be PID 1, and does not reap the processes that scripts leave behind: BusyBox's `timeout` leaves one.
    shareProcessNamespace: true,
    volumes: { ...volumes, run: inMemory("1Mi") },
    tls: transport.serverPod,
    initContainers: [],
    container: {
      name: "redis",
      image,
      command: shell("start.sh"),
      args: serverArguments(settings, transport),
      env: {
        ...environment,
        DATA: data,
        RUN: run,
        POD_NAME: { field: "metadata.name" },
        POD_IP: { field: "status.podIP" },
        NODE_NAME: { field: "spec.nodeName" },
        ZONE: { field: "metadata.labels['topology.kubernetes.io/zone']" },
      },
      mounts: { data, scripts, credentials, run },
      resources: settings.resources,
      ports: transport.containerPorts,
      // One hour: loading a large append-only file takes long, and counts as alive.
      startupProbe: probe(shell("alive.sh"), 1, 5, 3600),
      readinessProbe: probe(shell("ready.sh"), 10, 15, 2),
      livenessProbe: probe(shell("alive.sh"), 60, 10, 2),
      preStop: shell("stop.sh"),
    },
  };
}

export interface RedisJobArgs extends Omit<NodePodArgs, "settings"> {
  /** Of the container, and of its script. */
  readonly name: string;
  /** ConfigMap with the scripts. @default that of the nodes */
  readonly scriptsName?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** The pod of a Job that works on the nodes. */
export function jobPod(args: RedisJobArgs): JobPodArgs {
  const { image, pool, checksums, name, scriptsName = redis.name, env, transport } = args;
  return {
    labels: redisInit.pods,
    checksums,
    pool,
    uid: redis.uid,
    gracePeriod: 30,
    volumes: { ...volumes, scripts: configFiles(scriptsName) },
    tls: transport.clientPod(),
    initContainers: [],
    container: {
      name,
      image,
      command: shell(`${name}.sh`),
      env: { ...environment, ...env },
      mounts: { scripts, credentials },
      resources: { requests: { cpu: "50m", memory: "32Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
    },
  };
}
