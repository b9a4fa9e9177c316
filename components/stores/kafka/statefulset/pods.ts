import { setCommand } from "../../../settings/commands.ts";
import type { KafkaSettings, ResourceSettings } from "../../../settings/index.ts";
import { brokerConfig } from "../../../settings/kafka-config.ts";
import { minInSyncReplicas } from "../../../settings/kafka.ts";
import { mebibytesOf } from "../../../settings/quantity.ts";
import type { Connection } from "../../../contract/connection.ts";
import { serviceHost } from "../../../contract/names.ts";
import { fill, readFiles, type Files } from "../../../kubernetes/objects/config-files.ts";
import { configFiles, scratch, secretFiles } from "../../../kubernetes/objects/pod.ts";
import type { EnvironmentValue, JobPodArgs, PodArgs } from "../../../kubernetes/objects/pod.ts";
import { brokerNumbers } from "../broker-numbers.ts";
import { tlsFiles } from "../../../contract/tls.ts";
import { asProperties } from "../../../contract/kafka-properties.ts";
import type { StorePodArgs } from "../../common/pod.ts";
import { authorizer } from "./acls.ts";
import { kafka, kafkaInit } from "./endpoint.ts";
import { controllers, hosts, voters, type KafkaTransport } from "./transport.ts";

export const jaas = { secret: `${kafka.name}-jaas`, file: "kafka_server_jaas.conf" } as const;
export const usersJob = `${kafka.name}-scram-init`;
export const aclsJob = `${kafka.name}-acls`;
export const topicsJob = `${kafka.name}-topics`;
/** The ConfigMap with the program of these Jobs. */
export const programFiles = `${kafka.name}-jobs`;

/** UID and GID of `appuser` in the image. */
export const uid = 1000;
const kafkaHome = "/opt/kafka";
const scripts = "/scripts";
const data = "/var/lib/kafka/data";
const properties = "/config/server.properties";
const credentials = "/credentials";
const declaredTopics = "/topics";
const program = "/program";

/** Any broker sees what is wrong with the cluster. */
export const clusterCheck: Connection["check"] = {
  pod: `service/${kafka.name}`,
  container: "kafka",
  command: ["bash", `${scripts}/check.sh`],
};

const lines = (texts: readonly string[]) => texts.map((text) => `${text}\n`).join("");

/** Renders the part of server.properties that all brokers share. The last value of a key counts. */
export const commonProperties = (settings: KafkaSettings): string =>
  fill(readFiles(import.meta.dirname, ["server.properties"])["server.properties"], {
    voters: voters(kafka.ports.controller),
    data,
    ...brokerNumbers(settings),
  }) + asProperties({ ...brokerConfig(settings.config), ...(settings.enforceClientRights && authorizer) });

/** The declared topics in the files that jobs/topics.ts reads. */
export function topicFiles(topics: KafkaSettings["topics"]): Files {
  const entries = Object.entries(topics).sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    topics: lines(
      entries.map(([topic, { partitions, replicationFactor }]) => `${topic} ${partitions} ${replicationFactor}`),
    ),
    ...Object.fromEntries(entries.map(([topic, { config }]) => [`${topic}.properties`, asProperties(config)])),
  };
}

/**
 * @param before the file `topics` of {@link topicFiles} before the update
 * @param after the same file after the update
 * @throws Error naming every topic that would get fewer partitions or another replication factor
 */
export function refuseTopicChanges(before: string, after: string): void {
  const parsed = (file: string) =>
    file.split("\n").flatMap((line) => {
      const [topic, partitions, replicas] = line.split(" ");
      return topic ? [{ topic, partitions: Number(partitions), replicas: Number(replicas) }] : [];
    });
  const present = new Map(parsed(before).map((line) => [line.topic, line]));
  const problems = parsed(after).flatMap(({ topic, partitions, replicas }) => {
    const now = present.get(topic);
    if (!now) return [];
    const setting = (key: string, value: number) => setCommand(["kafka", "topics", topic, key], value);
    return [
      ...(partitions < now.partitions
        ? [
            `topic ${topic} has ${now.partitions} partitions and cannot be reduced to ${partitions}: ` +
              "keys would move to other partitions. " +
              `Run ${setting("partitions", now.partitions)}, or declare a topic with another name`,
          ]
        : []),
      ...(replicas !== now.replicas
        ? [
            `topic ${topic} has replication factor ${now.replicas}; changing it to ${replicas} ` +
              `is not supported. Run ${setting("replicationFactor", now.replicas)}`,
          ]
        : []),
    ];
  });
  if (problems.length > 0) throw new Error(problems.join("\n"));
}

export type KafkaPodArgs = StorePodArgs<KafkaSettings, KafkaTransport>;

/** Faster start for short-lived JVMs. */
const shortLived = { KAFKA_JVM_PERFORMANCE_OPTS: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1" };

/** The pod of one broker. */
export function brokerPod({ settings, image, pool, checksums, transport }: KafkaPodArgs): PodArgs {
  const heap = String(mebibytesOf(settings.heap));
  const common = {
    image,
    resources: settings.resources,
    mounts: { data, config: "/config", scripts, logs: `${kafkaHome}/logs`, tmp: "/tmp" },
  };
  const environment = {
    POD_NAME: { field: "metadata.name" },
    SCRIPTS: scripts,
    INTERNAL_PORT: String(kafka.ports.internal),
  } satisfies Record<string, EnvironmentValue>;
  const tcpCheck = { tcpSocket: { port: transport.probePort } };
  return {
    labels: kafka.pods,
    checksums,
    pool,
    spread: kafka.pods,
    uid,
    gracePeriod: 180,
    // Lets stop.sh kill the broker: as PID 1 of its own namespace it would be immune to SIGKILL from inside.
    shareProcessNamespace: true,
    volumes: {
      config: scratch("8Mi"),
      scripts: configFiles(kafka.name),
      jaas: secretFiles(jaas.secret),
      logs: scratch("16Mi"),
      tmp: scratch("64Mi"),
    },
    tls: transport.serverPod,
    initContainers: [
      {
        ...common,
        name: "kafka-init-config",
        command: ["sh", `${scripts}/init.sh`],
        env: {
          ...environment,
          ...shortLived,
          ...transport.listeners,
          CONTROLLERS: String(controllers),
          DOMAIN: serviceHost(kafka.headless, kafka.namespace),
          DATA: data,
          PROPERTIES: properties,
          KAFKA_HOME: kafkaHome,
        },
      },
    ],
    container: {
      ...common,
      name: "kafka",
      command: [`${kafkaHome}/bin/kafka-server-start.sh`, properties],
      mounts: { ...common.mounts, jaas: "/etc/kafka-jaas" },
      env: {
        ...environment,
        // A restarted peer has a new address: the JVM would cache the old one for 30 s by default.
        KAFKA_OPTS: `-Djava.security.auth.login.config=/etc/kafka-jaas/${jaas.file} -Dsun.net.inetaddr.ttl=5`,
        KAFKA_HEAP_OPTS: `-Xmx${heap}m -Xms${heap}m`,
        KAFKA_LOG4J_OPTS: `-Dlog4j2.configurationFile=${scripts}/log4j2.yaml`,
        // Replaces the default `-loggc`, which would write the garbage collector's log to a file.
        EXTRA_ARGS: "-name kafkaServer",
        MIN_IN_SYNC: String(minInSyncReplicas),
        SYNC_TIMEOUT: "90",
        HANDOVER_TIMEOUT: "20",
        SERVICE: kafka.host,
        OTHER_SERVICE: "kubernetes.default.svc.cluster.local",
      },
      ports: transport.containerPorts,
      // One hour: after a crash the broker recovers every log from its last checkpoint.
      startupProbe: { ...tcpCheck, periodSeconds: 2, timeoutSeconds: 3, failureThreshold: 1800 },
      // A rollout or an eviction continues with the next broker only when this one is in sync again.
      readinessProbe: {
        exec: { command: ["bash", `${scripts}/replication.sh`, "caught-up"] },
        periodSeconds: 10,
        timeoutSeconds: 10,
        failureThreshold: 3,
      },
      livenessProbe: { ...tcpCheck, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 12 },
      preStop: ["sh", `${scripts}/stop.sh`],
    },
  };
}

const jobResources: ResourceSettings = {
  requests: { cpu: "100m", memory: "128Mi" },
  limits: { cpu: "1", memory: "512Mi" },
};

/** The pod of a Job of jobs/main.ts, in Node's image. */
function jobPod(
  { settings, image, pool, checksums, transport }: KafkaPodArgs,
  name: string,
  volumes: JobPodArgs["volumes"],
  mounts: JobPodArgs["container"]["mounts"],
  env: Readonly<Record<string, string>>,
): JobPodArgs {
  return {
    labels: kafkaInit.pods,
    checksums,
    pool,
    uid,
    gracePeriod: 5,
    volumes: { program: configFiles(programFiles), scripts: configFiles(kafka.name), ...volumes },
    tls: transport.clientPod({ TLS_CA: tlsFiles.ca }),
    initContainers: [],
    container: {
      name,
      image,
      command: ["node", `${program}/start.mjs`, name],
      env: { ...env, BOOTSTRAP: hosts(settings.brokers, transport.ports.internal).join(","), SCRIPTS: scripts },
      mounts: { program, scripts, ...mounts },
      resources: jobResources,
    },
  };
}

/** The pod of the Job that sets users' passwords. The Secret with the Job's name has one key per user. */
export const usersPod = (args: KafkaPodArgs): JobPodArgs =>
  jobPod(args, "users", { credentials: secretFiles(usersJob) }, { credentials }, { CREDENTIALS: credentials });

/** The pod of the Job that applies the ACLs. */
export const aclsPod = (args: KafkaPodArgs): JobPodArgs => jobPod(args, "acls", {}, {}, {});

/** The pod of the Job that creates and changes topics. */
export const topicsPod = (args: KafkaPodArgs): JobPodArgs =>
  jobPod(args, "topics", { topics: configFiles(topicsJob) }, { topics: declaredTopics }, { TOPICS: declaredTopics });
