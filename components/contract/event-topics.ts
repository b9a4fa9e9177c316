import type { Settings } from "../settings/index.ts";
import { reservedTableNames, tablePrefixes } from "../settings/table-topics.ts";
import { heartbeatTopic } from "./topics.ts";

/** Regular expressions for whole names. Debezium writes the topics that match `included`, but not `excluded`. */
export interface EventTopics {
  readonly included: string;
  readonly excluded: string;
}

/** Escapes a topic's name without backslashes, so that awk and the strings of PromQL take it alike. */
const literally = (topic: string) => topic.replaceAll(".", "[.]");

/** Debezium writes in transactions, so each partition of these topics ends with a marker, which has an offset but is no message. */
export function eventTopics(settings: Settings): EventTopics {
  const { topicPrefix } = settings.debezium;
  const tables = tablePrefixes(settings.debezium).map((prefix) => `${literally(prefix)}.+`);
  return {
    included: [...tables, literally(heartbeatTopic(topicPrefix))].join("|"),
    excluded: reservedTableNames(settings)
      .map((name) => literally(`${topicPrefix}.${name}`))
      .join("|"),
  };
}
