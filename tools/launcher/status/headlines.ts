/**
 * The headlines and links for the one-line messages of the stores' checks. They are kept here, because the checks in a running layer may
 * be from an earlier release, and changing some of their scripts would restart servers.
 */
import type { Connection } from "../../../components/contract/connection.ts";
import { runbook } from "./runbook.ts";

export interface Kind {
  readonly headline: string;
  readonly link: string;
  /** A message is of this kind if it has one of these phrases. If several kinds match, the earliest phrase in the message decides. */
  readonly phrases: readonly string[];
  /** The message can contain values of users' rows, so no part of it is presented as a command. */
  readonly quotesData?: boolean;
}

const kind = (headline: string, link: string, phrases: readonly string[] = []): Kind => ({ headline, link, phrases });

export const kinds: readonly Kind[] = [
  // PostgreSQL and PgBouncer
  kind("A replica is not streaming", runbook.wal, [
    "replicas stream from",
    "the replica does not",
    "the replica's slot",
    "has lost WAL",
  ]),
  kind("Commits are waiting for a replica", runbook.postgresql, ["commits wait:", "commits have waited"]),
  kind("PostgreSQL refuses writes", runbook.postgresql, ["transactions are read-only"]),
  kind("A failover could lose change events", runbook.wal, ["copy of Debezium's slot"]),
  kind("WAL archiving has stopped", runbook.backups, ["WAL is not archived"]),
  kind("A volume can fill up", runbook.fullVolume, [" can fill"]),
  kind("A login is refused", runbook.login, ["refuses the login of", "may not log in"]),
  kind("A client's rights are not as declared", runbook.login, [".postgresql: ", "the changed rights"]),
  kind("The pooler does not serve clients", runbook.postgresql, [
    "is paused. Resume",
    "no answer through the pooler",
    "the admin console does not",
  ]),
  kind("The application does not own all its objects", runbook.login, ["not owned by the application"]),
  kind("Extensions are missing", runbook.firstLook, ["extensions are missing"]),
  kind("Indexes may need to be rebuilt", runbook.sortOrder, ["the sort order of"]),
  // Redis, Kafka and Typesense
  kind("Redis refuses commands", runbook.redis, ["CLUSTERDOWN: ", "refuses writes with"]),
  kind("Redis has unassigned slots", runbook.redis, ["slots are assigned to none"]),
  kind("Redis depends on one node or zone", runbook.sharedNode, ["all of Redis would stop", "have the same keys"]),
  kind("Kafka has no active controller", runbook.kafka, ["no controller leads"]),
  kind("A Kafka broker is down", runbook.kafka, ["is not in service"]),
  kind("Kafka partitions refuse writes", runbook.kafka, ["partitions have no leader", "partitions have fewer than"]),
  kind("Kafka partitions are under-replicated", runbook.kafka, ["not fully replicated"]),
  kind("Kafka may not enforce client rights", runbook.job, [" kafka.enforceClientRights"]),
  kind("Typesense has no leader", runbook.typesense, ["no node leads"]),
  kind("Clients cannot verify a server", runbook.certificates, ["the certificate of", "fails a TLS handshake"]),
  // Change data capture
  { ...kind("Debezium's connector has failed", runbook.silentCapture, ["the connector failed:"]), quotesData: true },
  kind("Change events have stopped", runbook.silentCapture, [
    "the connector was paused",
    "the connector is not registered",
    "no change reaches Debezium",
  ]),
  kind("Change events are delayed", runbook.silentCapture, [
    "change events are",
    "change events wait for",
    "no change got through",
  ]),
  kind("Debezium's replication slot is almost full", runbook.wal, ["and is lost in another"]),
  kind("A table or type can stop change data capture", runbook.obstacles, [
    " capture for all tables",
    "has no labels",
    "before the last migration of",
  ]),
  kind("A name is not usable in change events", runbook.names, ["not ASCII", "share a topic", "may write the topic"]),
  kind("A table refuses updates and deletes", runbook.refusedUpdates, ["refuses to update or delete"]),
  kind("Change events can lack values", runbook.gaps, ["can lack values"]),
  kind("Consumers may have missed deletes", runbook.gaps, [". Deletes in"]),
  kind("Existing rows have not been sent to Kafka", runbook.gaps, ["send_added_tables()"]),
  kind("A snapshot has not finished yet", runbook.gaps, [
    "are being sent",
    "has not read all captured tables",
    "a signal has paused",
  ]),
  kind("A snapshot has failed", runbook.gaps, ["has failed ("]),
  kind("Consumers' copies are out of date", runbook.outdatedCopies, ["are out of date, because"]),
  kind("Events cannot carry some values", runbook.uncarriedValues, ["Debezium cannot carry"]),
  // Search
  kind("No worker updates a search collection", runbook.search, ["no worker follows it"]),
  kind("Search is waiting for change events", runbook.silentCapture, ["s have not reached Kafka"]),
  kind("Search is behind", runbook.search, ["Kafka has the events"]),
  { ...kind("Typesense has refused a row", runbook.search, ["the row "]), quotesData: true },
  {
    ...kind("Documents changed without an event", runbook.missedChanges, ["the last comparison repaired"]),
    quotesData: true,
  },
  // Any store
  kind("A check could not run", runbook.firstLook, ["its check failed:", "not checked:"]),
];

export const searchKind = kind("A search collection is not up to date", runbook.search);

/** The kind of a store's messages that have no known phrase. */
export function generalKind({ name, protocol }: Pick<Connection, "name" | "protocol">): Kind {
  if (name === "debezium") return kind("Change data capture needs a repair", runbook.silentCapture);
  if (name === "typesense") return kind("Typesense is not healthy", runbook.typesense);
  if (protocol === "postgresql") return kind("PostgreSQL is not healthy", runbook.postgresql);
  if (protocol === "redis-cluster") return kind("The Redis cluster is not healthy", runbook.redis);
  if (protocol === "kafka") return kind("Kafka is not healthy", runbook.kafka);
  return kind("A store is not healthy", runbook.firstLook);
}
