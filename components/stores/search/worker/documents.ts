/** Compares and changes documents without rounding their numbers. */
import { isDeepStrictEqual } from "node:util";
import type { Field } from "./config.ts";

/** Node has these; TypeScript does not know them yet. */
const exactJson = JSON as JSON & { rawJSON(text: string): object; isRawJSON(value: unknown): boolean };

/** Like Typesense, this keeps whole numbers of 64 bits, and rounds all others to a double. */
function keepingDigits(_: string, value: unknown, { source = "" } = {}): unknown {
  if (typeof value !== "number" || Number.isSafeInteger(value) || !/^-?\d+$/.test(source)) return value;
  return BigInt(source) >= -(2n ** 63n) && BigInt(source) < 2n ** 64n ? exactJson.rawJSON(source) : value;
}

const parse = (json: string) =>
  JSON.parse(json, /\d{16}/.test(json) ? keepingDigits : undefined) as Record<string, unknown>;

function isNamed({ name }: Field, path: string): boolean {
  try {
    return name === path || (name.includes(".*") && new RegExp(`^(?:${name})$`).test(path));
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}

/**
 * Returns undefined for a geopoint or a vector that contains a null.
 * @param inherited the field of the enclosing object
 */
function withoutNullsAt(path: string, value: unknown, fields: readonly Field[], inherited?: Field): unknown {
  if (typeof value !== "object" || value === null || exactJson.isRawJSON(value)) return value;
  const field = fields.find(({ name }) => name === path) ?? fields.find((each) => isNamed(each, path)) ?? inherited;
  if (!Array.isArray(value)) {
    const inner = ([key, each]: [string, unknown]) => [
      key,
      withoutNullsAt(path ? `${path}.${key}` : key, each, fields, field),
    ];
    return Object.fromEntries(Object.entries(value).map(inner));
  }
  const isPair = value.length === 2 && !value.some(Array.isArray);
  const isWhole =
    field?.num_dim !== undefined || field?.type === "geopoint" || (field?.type === "geopoint[]" && isPair);
  if (isWhole && value.includes(null)) return undefined;
  const items = value.map((each) => withoutNullsAt(path, each, fields, field));
  const isIndexed = field !== undefined || fields.some(({ name }) => name.startsWith(`${path}.`));
  return isIndexed ? items.filter((each) => each !== null && each !== undefined) : items;
}

/** The document without the nulls in its fields' arrays, most of which Typesense refuses. Undefined if it has none. */
export function withoutNulls(json: string, fields: readonly Field[]): string | undefined {
  if (!json.includes("null")) return undefined;
  const document = parse(json);
  const stripped = JSON.stringify(withoutNullsAt("", document, fields));
  return stripped === JSON.stringify(document) ? undefined : stripped;
}

/** Whether Typesense has what writing a row would give it. */
export function isStoredAs(row: string, stored: string, fields: readonly Field[]): boolean {
  // Version 0.24 adds the paths into objects, and lists them.
  const { ".flat": added = [], ...document } = parse(stored);
  for (const path of added as string[]) delete document[path];
  const isSame = (json: string | undefined) => json !== undefined && isDeepStrictEqual(parse(json), document);
  return isSame(row) || isSame(withoutNulls(row, fields));
}
