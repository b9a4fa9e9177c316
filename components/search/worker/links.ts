/** Compares the lines under `changes` with the tables that a view reads. */
import type { Link } from "../../settings/search.ts";
import type { Column, ColumnName, Description, Relation } from "./description.ts";

/** A line of `changes` whose column is known. */
export type Way = Link & ColumnName;

/** Types whose values look the same in events and in SQL. */
const keyTypes = ["int2", "int4", "int8", "uuid", "text", "varchar", "citext", "enum"];

export const isKeyType = ({ base, isArray }: Column): boolean => keyTypes.includes(base) && !isArray;

export const isTable = ({ kind }: Relation): boolean => kind === "r" || kind === "p";

const isSame = (a: ColumnName, b: ColumnName) => a.table === b.table && a.column === b.column;

/** Why no event tells the changes of a relation. */
function withoutEvents({ name, kind, isLogged, isPartition }: Relation): string | undefined {
  if (kind === "m") return `${name} is a materialized view, whose refresh is in no event. Use a plain view`;
  if (kind === "f") return `${name} is a foreign table, whose changes are in no event. Copy its rows to a table`;
  if (!isLogged) return `${name} is unlogged, and its changes are in no event. Fix it: alter table ${name} set logged`;
  return isPartition ? `${name} is a partition, whose changes are events of its table. Read that table` : undefined;
}

/** The line with its column, or why it cannot be followed. */
function resolve({ table, column, via }: Link, { relations, references }: Description): Way | string {
  const columnsOf = (name: string) => relations.find((each) => each.name === name && isTable(each))?.columns;
  const [own, others] = [columnsOf(table), via && columnsOf(via.table)];
  if (!own || (via && !others)) return `${own ? via?.table : table} under \`changes\` is no table of the database`;
  if (via && !others?.some(({ name }) => name === via.column)) return `${via.table} has no column ${via.column}`;
  const referred = via && references.find(({ from, to }) => isSame(from, via) && to.table === table)?.to.column;
  const name = column ?? referred ?? own.find(({ isKey }) => isKey)?.name;
  if (name === undefined) {
    return `${table} has no primary key of one column. Name its column: \`${table}: COLUMN = ${via?.table}.${via?.column}\``;
  }
  const found = own.find((each) => each.name === name);
  if (!found) return `${table} has no column ${name}`;
  if (found.isGenerated) return `${table}.${name} is generated, and so in no event. Name another column`;
  if (!isKeyType(found))
    return `${table}.${name} is ${found.type}: only whole numbers, uuid and text lead to documents`;
  return { table, column: name, ...(via && { via }) };
}

function lackingOldValue({ table, column }: Way, { relations }: Description): string[] {
  const columns = relations.find(({ name }) => name === table)?.columns;
  const tables = columns?.find(({ name }) => name === column)?.lackingOldValue ?? [];
  if (tables.length === 0) return [];
  // Left to the team: it changes the events for every consumer.
  const fix = tables.map((each) => `alter table ${each} replica identity full`).join("; ");
  return [
    `the event of a deleted or moved row of ${table} does not have its former ${column}. Add to a migration: ${fix}`,
  ];
}

/** Lines for the tables that have none, as far as foreign keys tell. */
function likelyLinks(known: readonly Link[], description: Description): readonly Link[] {
  const { references, origin } = description;
  const has = (table: string) => known.some((link) => link.table === table);
  const isId = (column: ColumnName) => known.some((link) => !link.via && isSame(link as ColumnName, column));
  const [next] = [
    ...(origin && known.length === 0 ? [origin] : []),
    ...references.filter(({ to }) => isId(to)).map(({ from }) => from),
    ...references.filter(({ from }) => has(from.table)).map(({ from, to }) => ({ table: to.table, via: from })),
    ...references.filter(({ to }) => has(to.table)).map(({ from, to }) => ({ ...from, via: to })),
  ].filter(({ table }) => !has(table));
  return next ? likelyLinks([...known, next], description) : known;
}

const lineOf = ({ column, via }: Link) => [column, via && `${via.table}.${via.column}`].filter(Boolean).join(" = ");

function missingLines(documents: string, links: readonly Link[], description: Description): string[] {
  const likely = likelyLinks(links, description);
  return description.relations
    .filter((relation) => relation.isRead && isTable(relation) && withoutEvents(relation) === undefined)
    .filter(({ name }) => !links.some(({ table }) => table === name))
    .map(({ name }) => {
      const link = likely.find(({ table }) => table === name);
      const line = link
        ? `\`${name}: ${lineOf(link)}\``
        : `\`${name}: COLUMN\`, with the column that has the document's id`;
      return `${documents} reads ${name}, which has no line under \`changes\`. Add ${line}`;
    });
}

/** The lines that can be followed, and what keeps a collection from hearing of every change. */
export function checkLinks(documents: Relation, declared: readonly Link[], description: Description) {
  const links = isTable(documents) && declared.length === 0 ? [{ table: documents.name, column: "id" }] : declared;
  const resolved = links.map((link) => resolve(link, description));
  const ways = resolved.filter((each) => typeof each !== "string");
  const problems = [
    ...description.relations.flatMap((relation) => withoutEvents(relation) ?? []),
    ...missingLines(documents.name, links, description),
    ...resolved.filter((each) => typeof each === "string"),
    ...links
      .filter(({ via }) => via && !links.some(({ table }) => table === via.table))
      .map(({ table, via }) => `the line of ${table} leads to ${via?.table}, which has no line under \`changes\``),
    ...ways.flatMap((way) => lackingOldValue(way, description)),
  ];
  return { ways, problems };
}
