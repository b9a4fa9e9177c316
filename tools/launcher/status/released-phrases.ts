/**
 * Up to release 0.7.0, checks printed neither a code nor a level. `status` also runs against such a layer, for example before its upgrade,
 * and then recognizes the messages by these phrases. This file is frozen: a new message states its code instead.
 */
import type { Connection } from "../../../components/contract/connection.ts";
import type { Level, ProblemCode } from "../../../components/contract/problems/index.ts";

interface Recognized {
  readonly code: ProblemCode;
  /** @default a failure, unless the line says that it is a notice */
  readonly level?: Level;
}

const released: readonly (Recognized & { readonly phrases: readonly string[] })[] = [
  {
    code: "replica-not-streaming",
    phrases: ["replicas stream from", "the replica does not", "the replica's slot", "has lost WAL"],
  },
  { code: "commits-waiting", phrases: ["commits wait:", "commits have waited"] },
  { code: "postgresql-read-only", phrases: ["transactions are read-only"] },
  { code: "slot-not-copied", phrases: ["copy of Debezium's slot"] },
  { code: "wal-not-archived", phrases: ["WAL is not archived"] },
  { code: "volume-can-fill", level: "warning", phrases: [" can fill"] },
  { code: "login-refused", phrases: ["refuses the login of", "may not log in"] },
  { code: "rights-differ", phrases: [".postgresql: ", "the changed rights"] },
  {
    code: "pooler-not-serving",
    phrases: ["is paused. Resume", "no answer through the pooler", "the admin console does not"],
  },
  { code: "foreign-owner", phrases: ["not owned by the application"] },
  { code: "extensions-missing", phrases: ["extensions are missing"] },
  { code: "sort-order-changed", phrases: ["the sort order of"] },
  { code: "redis-refuses-commands", phrases: ["CLUSTERDOWN: ", "refuses writes with"] },
  { code: "redis-slots-unassigned", phrases: ["slots are assigned to none"] },
  { code: "redis-shares-node", phrases: ["all of Redis would stop", "have the same keys"] },
  { code: "kafka-no-controller", phrases: ["no controller leads"] },
  { code: "kafka-broker-down", phrases: ["is not in service"] },
  { code: "kafka-partitions-offline", phrases: ["partitions have no leader"] },
  { code: "kafka-refuses-writes", phrases: ["partitions have fewer than"] },
  { code: "kafka-under-replicated", phrases: ["not fully replicated"] },
  { code: "kafka-rights-not-enforced", phrases: [" kafka.enforceClientRights"] },
  { code: "typesense-no-leader", phrases: ["no node leads"] },
  { code: "certificate-not-trusted", phrases: ["the certificate of", "fails a TLS handshake"] },
  { code: "connector-failed", phrases: ["the connector failed:"] },
  {
    code: "capture-stopped",
    phrases: ["the connector was paused", "the connector is not registered", "no change reaches Debezium"],
  },
  { code: "capture-delayed", phrases: ["change events are", "change events wait for", "no change got through"] },
  { code: "slot-almost-full", phrases: ["and is lost in another"] },
  { code: "capture-obstacle", phrases: [" capture for all tables", "has no labels", "before the last migration of"] },
  { code: "name-not-usable", phrases: ["not ASCII", "share a topic", "may write the topic"] },
  { code: "table-refuses-updates", phrases: ["refuses to update or delete"] },
  { code: "events-lack-values", phrases: ["can lack values"] },
  { code: "deletes-missed", phrases: [". Deletes in"] },
  { code: "rows-not-sent", phrases: ["send_added_tables()"] },
  {
    code: "snapshot-unfinished",
    level: "in progress",
    phrases: ["are being sent", "has not read all captured tables"],
  },
  { code: "snapshot-paused", phrases: ["a signal has paused"] },
  { code: "snapshot-failed", phrases: ["has failed ("] },
  { code: "copies-outdated", phrases: ["are out of date, because"] },
  { code: "values-not-carried", phrases: ["Debezium cannot carry"] },
  { code: "search-no-worker", phrases: ["no worker follows it"] },
  { code: "search-waits-for-capture", phrases: ["s have not reached Kafka"] },
  { code: "search-behind", phrases: ["Kafka has the events"] },
  { code: "search-row-refused", phrases: ["the row "] },
  { code: "search-documents-repaired", phrases: ["the last comparison repaired"] },
  { code: "check-failed", phrases: ["its check failed:", "not checked:"] },
];

/** If a message has several phrases, the earliest one decides. Users' names are in double quotes, and are not searched. */
export function recognize(message: string): Recognized | undefined {
  const ownWords = message.replace(/"[^"]*"/g, '""');
  const places = released.flatMap((kind) => kind.phrases.map((phrase) => ({ kind, at: ownWords.indexOf(phrase) })));
  return places.filter(({ at }) => at >= 0).sort((a, b) => a.at - b.at)[0]?.kind;
}

/** The code of a store's messages that have no known phrase. */
export function generalCode({ name, protocol }: Pick<Connection, "name" | "protocol">): ProblemCode {
  if (name === "debezium") return "capture-needs-repair";
  if (name === "typesense") return "typesense-unhealthy";
  if (protocol === "postgresql") return "postgresql-unhealthy";
  if (protocol === "redis-cluster") return "redis-unhealthy";
  if (protocol === "kafka") return "kafka-unhealthy";
  return "store-unhealthy";
}
