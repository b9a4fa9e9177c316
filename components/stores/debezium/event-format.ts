import type { DebeziumSettings } from "../../settings/index.ts";

const jsonConverter = "org.apache.kafka.connect.json.JsonConverter";

/**
 * Keeps `source.snapshot` at "false" outside snapshots. Debezium leaves that member unset, and expects the converter to fill in its
 * default. `HeaderToValue` copies `source` with its defaults when it adds a member, here `source.nulls`, and does not touch the rows.
 * In Debezium 3.0, the new member's name must not contain that of another member, such as `op`.
 */
const defaultsOfSource = {
  transforms: "mark,fill",
  "transforms.mark.type": "org.apache.kafka.connect.transforms.InsertHeader",
  "transforms.mark.header": "nulls",
  "transforms.mark.value.literal": "kept",
  // A tombstone has no value to move the header to, and would keep it.
  "transforms.mark.predicate": "tombstone",
  "transforms.mark.negate": "true",
  "transforms.fill.type": "io.debezium.transforms.HeaderToValue",
  "transforms.fill.headers": "nulls",
  "transforms.fill.fields": "source.nulls",
  "transforms.fill.operation": "move",
  predicates: "tombstone",
  "predicates.tombstone.type": "org.apache.kafka.connect.transforms.predicates.RecordIsTombstone",
};

/** How the connector writes events as JSON. A converter's options count only if the connector also names the converter. */
export const eventFormat = ({ jsonSchemas }: DebeziumSettings): Record<string, string> => ({
  ...(jsonSchemas === "key-and-value" && { "key.converter": jsonConverter, "key.converter.schemas.enable": "true" }),
  "value.converter": jsonConverter,
  "value.converter.schemas.enable": String(jsonSchemas !== "none"),
  // Otherwise a NULL arrives as its column's default. Keys are left as they are, because a changed key moves to another partition.
  "value.converter.replace.null.with.default": "false",
  ...defaultsOfSource,
});
