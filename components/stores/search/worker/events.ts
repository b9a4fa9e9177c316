/** Takes from Debezium's events the table, the transaction and the keys. */
import { columnsOf, isTuple, partsOf, type Key } from "../../../settings/search-links.ts";
import type { ColumnName } from "./catalog/description.ts";
import type { Change } from "./parts.ts";

type Row = Readonly<Record<string, unknown>> | null;

interface Event {
  readonly op?: string;
  readonly before?: Row;
  readonly after?: Row;
  readonly source?: { readonly ts_ms: number; readonly txId: number | null };
}

/** Keeps numbers as text, because JavaScript rounds those beyond 2^53. */
const exactly = (_: string, value: unknown, context?: { readonly source: string }) =>
  typeof value === "number" ? context?.source : value;

function parsed(json: string, reviver?: typeof exactly): Event | null {
  try {
    const value = JSON.parse(json, reviver) as (Event & { readonly payload?: Event }) | null;
    // A topic has both forms after a change of `debezium.jsonSchemas`.
    return value?.payload ?? value;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

const isRounded = (value: unknown) => typeof value === "number" && !Number.isSafeInteger(value);

/** Returns no value if a column is null, or is not in the event. */
function valuesOf(key: Key, row: Row | undefined): string[] {
  const parts = partsOf(key).map((part) => ("text" in part ? part.text : row?.[part.column]));
  if (!parts.every((part) => typeof part === "string" || typeof part === "number")) return [];
  return [isTuple(key) ? JSON.stringify(parts.map(String)) : parts.join("")];
}

/**
 * Returns undefined for a tombstone, and for a message that is not Debezium's.
 * @param watched columns of the table
 */
export function changeOf(json: string, table: string, watched: readonly ColumnName[]): Change | undefined {
  const event = parsed(json);
  if (!event?.source || event.op === undefined) return undefined;
  const names = watched.flatMap(({ column }) => columnsOf(column));
  const isExact = !names.some((name) => isRounded(event.before?.[name]) || isRounded(event.after?.[name]));
  const { before, after } = (isExact ? event : parsed(json, exactly)) ?? {};
  return {
    table,
    at: event.source.ts_ms,
    // A snapshot event has Debezium's own transaction, which stays open until the last table is read.
    transaction: event.op === "r" ? undefined : (event.source.txId ?? undefined),
    isTruncate: event.op === "t",
    values: watched.flatMap(({ column }) =>
      [before, after].flatMap((row) => valuesOf(column, row)).map((value) => ({ column, value })),
    ),
  };
}
