/** The command that asks a worker of Kafka Connect for its connectors. */
export const listConnectors = [
  "curl",
  "--silent",
  "--fail",
  "--max-time",
  "20",
  "http://localhost:8083/connectors?expand=info",
] as const;

/** Its answer. */
export interface Connectors {
  readonly [name: string]: { readonly info: { readonly config: Readonly<Record<string, string>> } };
}
