import { counted } from "../crossguard/finding.ts";

/**
 * An accepted violation, as the configuration stores it. `[secret]` stands for a secret, and `*` for the part of a name
 * that a tool generates.
 */
export interface BaselineEntry {
  readonly namespace?: string;
  readonly kind: string;
  readonly name: string;
  /** Tells apart the pod templates of a custom resource. */
  readonly template?: string;
  readonly control: string;
  readonly container?: string;
  readonly value?: string;
  /** The container mounts the volume read-only. */
  readonly readOnly?: boolean;
  /** The capabilities that the container must go on dropping. Entries before version 0.6 have none. */
  readonly dropped?: readonly string[];
  /** Of the content that the pack cannot check, without its secrets. */
  readonly digest?: string;
  /** Tells apart clusters. Entries of version 0.4 have none, and accept any provider, digest, count and heir of a pod's value. */
  readonly provider?: string;
  /** The number of violations that differ only in secrets or generated names. @default 1 */
  readonly count?: number;
}

const text = { type: "string" as const };
const properties = {
  namespace: text,
  kind: text,
  name: text,
  template: text,
  control: text,
  container: text,
  value: text,
  readOnly: { type: "boolean" as const },
  dropped: { type: "array" as const, items: text },
  digest: text,
  provider: text,
};
const fields = Object.keys(properties);

export const baselineSchema = {
  type: "array" as const,
  description: "Accepted findings, written by bana-policies --baseline",
  items: {
    type: "object" as const,
    additionalProperties: false,
    required: ["kind", "name", "control"],
    properties: { ...properties, count: { type: "integer" as const, minimum: 1 } },
  },
};

/** JSON with the fields in a fixed order, without the count: equal for equal entries. */
export function keyOf(entry: BaselineEntry): string {
  return JSON.stringify(entry, fields);
}

/** The entries in a fixed order, with equal ones counted. */
export function combined(entries: readonly BaselineEntry[]): BaselineEntry[] {
  const counts = new Map<string, number>();
  for (const entry of entries) counts.set(keyOf(entry), (counts.get(keyOf(entry)) ?? 0) + (entry.count ?? 1));
  return [...counts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, count]) => ({ ...(JSON.parse(key) as BaselineEntry), ...(count > 1 && { count }) }));
}

export function describeOutdated(count: number): string {
  return `Outdated: ${counted(count, "entry", "entries")} of the baseline may accept more than is there, or show a secret.`;
}
