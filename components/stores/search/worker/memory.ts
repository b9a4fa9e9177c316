/** Typesense knows the memory of its machine, not the limit of its pod: it would be killed, and search with it. */
import type { Declaration } from "./config.ts";
import type { Parts } from "./parts.ts";

/** Collections may use this share of the pod's limit. Searches and imports need the rest. */
const usable = 0.85;
/** Typesense's own rule is two to three times the indexed fields. */
const bytesPerByte = 3;
const bytesPerDocument = 50;

const mebibytes = (bytes: number) => `${Math.ceil(bytes / 2 ** 20)}Mi`;

/** Estimates the memory of a row from the first fifty. */
export async function memoryPerRow({ source }: Parts, { documents, schema }: Declaration): Promise<number> {
  const sample = (await source.rows(documents, await source.ids(documents, undefined, 50))).documents;
  const indexed = schema.fields.filter(({ index }) => index !== false).map(({ name }) => name);
  const isIndexed = (column: string) => indexed.some((name) => name.includes("*") || name.split(".")[0] === column);
  const bytes = sample
    .flatMap(({ json }) => Object.entries(JSON.parse(json) as object))
    .reduce((sum, [column, value]) => sum + (isIndexed(column) ? Buffer.byteLength(JSON.stringify(value)) : 0), 0);
  return bytesPerDocument + (bytesPerByte * bytes) / Math.max(1, sample.length);
}

/** Explains why Typesense lacks room for `needed` more bytes after `freed` are released. Returns undefined if it has room. */
export async function lackOfMemory({ index }: Parts, needed: number, freed = 0): Promise<string | undefined> {
  const { used, limit } = await index.memory();
  const total = used - freed + needed;
  if (total <= limit * usable) return undefined;
  const need = needed > 0 ? `the new collection needs about ${mebibytes(needed)}, and ` : "";
  const enough = needed > 0 ? ` to ${mebibytes(total / usable)} or more` : "";
  return `${need}Typesense uses ${mebibytes(used)} of ${mebibytes(limit)}. Raise typesense.resources.limits.memory${enough}`;
}
