import { eventually } from "../../support/eventually.ts";
import type { ChangeEvent, Running } from "./cdc.ts";

/** The rows that a consumer has after these events, as `ID NOTE` in the order of their IDs. */
function copyOf(events: readonly ChangeEvent[]): string[] {
  const rows = new Map(events.flatMap(({ key, after }) => (key ? [[key.id, after] as const] : [])));
  return [...rows].sort(([a], [b]) => a - b).flatMap(([id, row]) => (row ? [`${id} ${String(row["note"])}`] : []));
}

/** Waits until a consumer's copy equals a table that has the columns `id` and `note`. */
export async function copyEquals(
  events: Running<ChangeEvent>,
  table: string,
  sql: (statements: string) => Promise<string>,
): Promise<void> {
  const rows = (await sql(`select id || ' ' || note from ${table} order by id`)).split("\n");
  await eventually(() => expect(copyOf(events.lines)).toEqual(rows), { timeout: 300, interval: 1 });
}
