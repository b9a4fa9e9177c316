/** Takes from Debezium's events the table, the transaction and the keys. */
import type { ColumnName } from "./description.ts";
import type { Change } from "./parts.ts";

type Row = Readonly<Record<string, unknown>> | null;

interface Event {
  readonly op?: string;
  readonly before?: Row;
  readonly after?: Row;
  readonly source?: { readonly ts_ms: number; readonly txId: number | null };
}

/** Numbers as they are written: JavaScript rounds those beyond 2^53. */
const exactly = (_: string, value: unknown, context?: { readonly source: string }) =>
  typeof value === "number" ? context?.source : value;

function parsed(json: string, reviver?: typeof exactly): Event | null {
  try {
    return JSON.parse(json, reviver) as Event | null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

const valuesIn = (event: Event | null, watched: readonly ColumnName[]) =>
  watched.flatMap(({ column }) => [event?.before, event?.after].map((row) => ({ column, value: row?.[column] })));

/**
 * Undefined for what is no event: a tombstone, or a message of somebody else.
 * @param watched columns of the table
 */
export function changeOf(json: string, table: string, watched: readonly ColumnName[]): Change | undefined {
  const event = parsed(json);
  if (!event?.source || event.op === undefined) return undefined;
  const rounded = valuesIn(event, watched);
  const isExact = rounded.every(({ value }) => typeof value !== "number" || Number.isSafeInteger(value));
  const values = isExact ? rounded : valuesIn(parsed(json, exactly), watched);
  return {
    table,
    at: event.source.ts_ms,
    // That of a snapshot is Debezium's own, which runs until the last table is read.
    transaction: event.op === "r" ? undefined : (event.source.txId ?? undefined),
    isTruncate: event.op === "t",
    values: values.flatMap(({ column, value }) =>
      typeof value === "string" || typeof value === "number" ? [{ column, value: String(value) }] : [],
    ),
  };
}
