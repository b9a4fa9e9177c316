/**
 * Applications may have topics of their own below Debezium's prefix, but never write a table's. Below a captured schema, any name could be
 * a future table's. So a right there names one whole topic, and PostgreSQL refuses the table that would have it.
 */
import type * as z from "zod";
import { clientsOf, type ClientsSettings } from "./clients.ts";
import { capturedSchemas, type DebeziumSettings } from "./debezium.ts";
import type { KafkaSettings } from "./kafka.ts";

interface Sections {
  readonly clients: ClientsSettings;
  readonly kafka: KafkaSettings;
  readonly debezium: DebeziumSettings;
}

/** The prefixes `PREFIX.SCHEMA.` of all tables' topics. */
export const tablePrefixes = (debezium: DebeziumSettings): readonly string[] =>
  [...capturedSchemas(debezium), "debezium"].map((schema) => `${debezium.topicPrefix}.${schema}.`);

/** Whether a name lies below one of {@link tablePrefixes}. */
export const isAmongTables = (name: string, tables: readonly string[]): boolean =>
  tables.some((prefix) => name.startsWith(prefix) && name !== prefix);

/** Those of {@link tablePrefixes} that a right on a prefix includes. */
export const includedTables = (right: string, tables: readonly string[]): readonly string[] =>
  tables.filter((prefix) => right === "*" || prefix.startsWith(right));

const sharedRights = ({ implementation, strimzi }: KafkaSettings) =>
  implementation === "strimzi" ? strimzi.access.topics : [];

/** The names `SCHEMA.TABLE` that no table may have, because applications write their topics. */
export function reservedTableNames({ clients, kafka, debezium }: Sections): readonly string[] {
  const rights = [...sharedRights(kafka), ...clientsOf(clients, "kafka").flatMap(({ rights }) => rights.write ?? [])];
  const topics = rights.filter((right) => isAmongTables(right, tablePrefixes(debezium)));
  return [...new Set(topics)].map((topic) => topic.slice(debezium.topicPrefix.length + 1)).sort();
}

/** Refuses a client's right that includes tables' topics, and a topic that the shared login's denial would take from it. */
export function rightsSpareTables({ clients, kafka, debezium }: Sections, context: z.RefinementCtx): void {
  const tables = tablePrefixes(debezium);
  const refuse = (path: PropertyKey[], message: string) =>
    context.addIssue({ code: "custom", path, message, params: { remove: true } });
  for (const { name, rights } of clientsOf(clients, "kafka")) {
    rights.write?.forEach((right, index) => {
      const [own] = [
        ...includedTables(right, tables),
        ...tables.filter((each) => right.startsWith(each) && right.endsWith(".")),
      ];
      if (own === undefined) return;
      const message = `overlaps the data layer's own topics ${own}*, those of tables. Name each of your topics there in full, such as ${own}success`;
      refuse(["clients", name, "kafka", "write", index], message);
    });
  }
  const shared = sharedRights(kafka);
  shared.forEach((right, index) => {
    const topic = shared.find((each) => isAmongTables(each, includedTables(right, tables)));
    if (topic === undefined) return;
    const message = `includes the topics of tables, which are then denied, and ${topic} with them. List narrower prefixes`;
    refuse(["kafka", "strimzi", "access", "topics", index], message);
  });
}
