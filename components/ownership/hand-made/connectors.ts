/** The connectors of a Kafka Connect that was made by hand. */
import { database } from "../../contract/names.ts";

/** The command that sends a request to the worker in the same pod. */
export const askWorker = (path: string, ...options: readonly string[]): readonly string[] => [
  ...["curl", "--silent", "--max-time", "20", ...options],
  `http://localhost:8083/connectors${path}`,
];

export const listConnectors = askWorker("?expand=info", "--fail");

export type ConnectorConfig = Readonly<Record<string, string>>;

/** The answer to {@link listConnectors}. */
export interface Connectors {
  readonly [name: string]: { readonly info: { readonly config: ConnectorConfig } };
}

/** The name of the connector that the layer's succeeds: the only one that captures the layer's database. */
export function predecessorIn(connectors: Connectors): string | undefined {
  const candidates = Object.entries(connectors).filter(
    ([, { info }]) =>
      info.config["connector.class"] === "io.debezium.connector.postgresql.PostgresConnector" &&
      info.config["database.dbname"] === database &&
      info.config["database.hostname"]?.startsWith("nx-postgresql-primary"),
  );
  return candidates.length === 1 ? candidates[0]?.[0] : undefined;
}

interface Offset {
  readonly lsn?: number;
  readonly snapshot?: unknown;
  readonly snapshot_completed?: boolean;
  readonly last_snapshot_record?: boolean;
}

/** The LSN of the last event that Kafka has acknowledged, from the answer to `/NAME/offsets`; undefined before the end of a snapshot. */
export function positionIn(answer: string): number | undefined {
  const { offset } = (JSON.parse(answer) as { offsets?: readonly { offset: Offset }[] }).offsets?.[0] ?? {};
  const isReading = Boolean(offset?.snapshot) && !(offset?.snapshot_completed ?? offset?.last_snapshot_record);
  return isReading ? undefined : offset?.lsn;
}
