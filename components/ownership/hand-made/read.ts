/** Looks into the servers of a layer that somebody made by hand, before this program replaces them. */
import { withLabels, type ClusterApi, type ObjectReference } from "../../kubernetes/client/api.ts";
import { NoAnswer, type Place } from "../../kubernetes/client/exec.ts";
import type { DebeziumSettings } from "../../settings/index.ts";
import { describePlaces, findPasswords, usedPassword } from "../passwords.ts";
import { ForeignDataLayer } from "../refusal.ts";
import { acceptedOf } from "./comparison/difference.ts";
import { listConnectors, predecessorIn, type Connectors } from "./connectors.ts";
import { positionLoss, type HandMade } from "./facts.ts";
import { readFormerCapture } from "./former-capture.ts";
import { checkPrimary } from "./postgresql.ts";
import { foreignServers, placeIn, type Server } from "./servers.ts";

export interface Expected {
  /** Whether PostgreSQL and Kafka are to run in StatefulSets, as those made by hand do. */
  readonly inStatefulSets: Readonly<Record<"nx-postgresql-primary" | "nx-kafka", boolean>>;
  /** Kafka's user of the applications. */
  readonly kafkaUser: string;
  /** Replication slot of the new connector, which may be the old one's. */
  readonly captureSlot: string;
  readonly debezium: DebeziumSettings;
  /** Of PostgreSQL. */
  readonly maxConnections: number;
}

/** Files by which this program's servers find the data of their predecessors, from the root of the volume `data`. */
const dataFiles: Readonly<Record<string, readonly string[]>> = {
  "nx-postgresql-primary": ["pgdata/PG_VERSION"],
  "nx-postgresql-replica": ["pgdata/PG_VERSION"],
  "nx-redis": ["nodes.conf", "appendonlydir/appendonly.aof.manifest"],
  "nx-kafka": ["meta.properties"],
  "nx-typesense": ["state"],
};

/** The passwords with which applications log in. They must go on. */
const logins: Readonly<Record<string, string>> = {
  "nx-postgresql-primary": "nx-postgresql-app-secret-password",
  "nx-redis": "nx-redis-password",
  "nx-kafka": "nx-kafka-user-nx.application-password",
  "nx-typesense": "nx-typesense-secret-password",
};

const otherWay =
  'Move the data with a dump (docs/move-postgresql.md) or by replication (docs/kafka-on-strimzi.md, "What is protected")';

/** Runs a command in a server. */
type Look = (place: Place, purpose: string, ...argv: readonly string[]) => Promise<string>;

/**
 * What the new servers must know of those that were made by hand; undefined if there are none.
 * @throws ForeignDataLayer with all that keeps them from being taken over
 */
export async function readHandMade(api: ClusterApi, expected: Expected): Promise<HandMade | undefined> {
  const servers = await foreignServers(api);
  if (!Object.keys(dataFiles).some((name) => servers.has(name))) return undefined;
  const problems: string[] = [];
  const orProblem = async <T>(title: string, reading: Promise<T>): Promise<T | undefined> => {
    try {
      return await reading;
    } catch (error) {
      problems.push(`${title}: ${(error as Error).message}`);
      return undefined;
    }
  };
  const look: Look = (place, purpose, ...argv) => api.execute(place, { purpose, argv });
  for (const [name, isExpected] of Object.entries(expected.inStatefulSets)) {
    if (!isExpected && servers.has(name)) {
      problems.push(`${name}: it runs in a StatefulSet, and the settings give it to an operator. ${otherWay}`);
    }
  }
  const passwords = await findPasswords(api);
  for (const [name, login] of Object.entries(logins).filter(([server]) => servers.has(server))) {
    const { ofApplications } = passwords(login);
    const used = usedPassword(passwords(login));
    if (used === undefined) {
      problems.push(`${name}: nobody knows the applications' password. Add it as ${describePlaces(login)}`);
    } else if (ofApplications !== undefined && ofApplications !== used) {
      problems.push(`${name}: the applications' password has two values. Correct ${describePlaces(login)}`);
    }
  }
  const primary = servers.get("nx-postgresql-primary");
  const kafka = servers.get("nx-kafka");
  const debezium = servers.get("nx-debezium");
  const [kafkaCluster, kafkaUsers, connectors] = await Promise.all([
    kafka && orProblem("nx-kafka", clusterOf(kafka, look)),
    kafka && orProblem("nx-kafka", usersOf(kafka, look, expected.kafkaUser)),
    debezium && orProblem("nx-debezium", connectorsOf(debezium, primary, api, expected)),
    primary && orProblem("nx-postgresql-primary", checkPrimary(api, primary, expected.maxConnections)),
    ...Object.entries(dataFiles).map(([name, files]) => {
      const server = servers.get(name);
      return server && orProblem(name, checkData(server, files, look));
    }),
  ]);
  if (problems.length === 0) return { kafkaCluster, kafkaUsers: kafkaUsers ?? [], slots: [], ...connectors };
  throw new ForeignDataLayer(
    ["The cluster has servers that this program cannot take over; nothing was changed.", ...problems].join("\n  - "),
  );
}

/** Where the first container of a StatefulSet has its volume `data`. */
function dataFolder({ spec }: Server): string {
  const claims = spec.volumeClaimTemplates?.map(({ metadata }) => metadata.name) ?? [];
  const mount = spec.template.spec.containers[0]?.volumeMounts?.find(({ name }) => name === "data");
  if (claims.includes("data") && mount !== undefined && mount.subPath === undefined) return mount.mountPath;
  throw new Error(`its data is not at the root of volumes that are called \`data\`. ${otherWay}`);
}

/** A server that does not find its predecessor's data would start with an empty volume beside it. */
async function checkData(server: Server, files: readonly string[], look: Look): Promise<void> {
  const folder = dataFolder(server);
  const listing = ["sh", "-c", 'cd "$1" && shift && ls -d "$@"', "sh", folder, ...files];
  try {
    await look(placeIn(server), "list its data files", ...listing);
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    const fix = files.some((file) => file.startsWith("appendonlydir/"))
      ? "If its keys are only in snapshots, run `CONFIG SET appendonly yes` on each node. Otherwise: "
      : "";
    throw new Error(
      `${files.join(" and ")} must be in ${folder}, where this program's servers look for the data ` +
        `(${(error as Error).message}). ${fix}${otherWay}`,
      { cause: error },
    );
  }
}

const property = (properties: string, name: string): string | undefined =>
  new RegExp(`^${name.replace(".", "\\.")}=(.*)$`, "m").exec(properties)?.[1];

/** The ID of Kafka's cluster. Each broker must have the number of its pod. */
async function clusterOf(kafka: Server, look: Look): Promise<string | undefined> {
  const file = `${dataFolder(kafka)}/meta.properties`;
  const brokers = Array.from({ length: kafka.spec.replicas }, (_, ordinal) =>
    look(placeIn(kafka, `${kafka.metadata.name}-${ordinal}`), "read the ID of its cluster", "cat", file),
  );
  const properties = await Promise.all(brokers);
  const numbers = properties.map((each) => property(each, "node.id"));
  if (numbers.some((number, ordinal) => number !== String(ordinal))) {
    throw new Error(`its brokers have the numbers ${numbers.join(", ")}, and not those of their pods. ${otherWay}`);
  }
  return property(properties[0] ?? "", "cluster.id");
}

async function usersOf(kafka: Server, look: Look, application: string): Promise<readonly string[]> {
  // A second JVM in the broker's container. It must not take the broker's options, which may open ports.
  const environment = ["KAFKA_OPTS=", "KAFKA_HEAP_OPTS=-Xmx128m", "KAFKA_JMX_OPTS=", "JMX_PORT="];
  const list = "/opt/kafka/bin/kafka-configs.sh --bootstrap-server localhost:29092 --describe --entity-type users";
  const described = await look(placeIn(kafka), "list its users", "env", ...environment, ...list.split(" "));
  const users = [...described.matchAll(/user-principal '(.*?)' are/g)].map(([, user = ""]) => user);
  if (users.includes(application)) return users;
  throw new Error(
    `it has no user ${application}, only ${users.join(", ") || "none"}. The applications' user is called as the stack: ` +
      "initialize a stack with the name that follows `nx.`",
  );
}

/** The replication slots of all connectors, and what the one captures that the layer's succeeds. */
async function connectorsOf(
  debezium: Server,
  primary: Server | undefined,
  api: ClusterApi,
  expected: Expected,
): Promise<Pick<HandMade, "slots" | "capture">> {
  const query = `${withLabels(debezium.spec.selector.matchLabels)}&fieldSelector=status.phase%3DRunning`;
  const [pod] = await api.pods<ObjectReference>(debezium.metadata.namespace, query);
  if (pod === undefined) throw new Error("none of its pods runs, and only they know the replication slots");
  const worker = placeIn(debezium, pod.metadata.name);
  const connectors = JSON.parse(
    await api.execute(worker, { purpose: "list its connectors", argv: listConnectors }),
  ) as Connectors;
  const slots = Object.values(connectors)
    .filter(({ info }) => info.config["connector.class"]?.includes("PostgresConnector"))
    .map(({ info }) => info.config["slot.name"] ?? "debezium")
    .filter((slot) => slot !== expected.captureSlot);
  const connector = predecessorIn(connectors);
  if (connector === undefined) return { slots };
  const capture = await readFormerCapture(api, {
    ...{ connector, config: connectors[connector]?.info.config ?? {}, worker, primary: primary && placeIn(primary) },
    ...{ settings: expected.debezium, ownSlot: expected.captureSlot },
  });
  return {
    slots,
    capture: acceptedOf(debezium).includes(positionLoss) ? { obstacle: "that was accepted", ...capture } : capture,
  };
}
