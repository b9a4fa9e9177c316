/** A table's rows in the form that docs/events.md promises. PostgreSQL computes it, so that Debezium is not compared with itself. */
import type pg from "pg";

export type Row = Readonly<Record<string, unknown>>;

interface Column {
  readonly name: string;
  /** Without domains; of the elements, if it is an array. */
  readonly type: string;
  readonly modifier: number;
  readonly isArray: boolean;
}

function encoded(value: string, { type, modifier }: Column): string {
  const isCoarse = modifier >= 0 && modifier <= 3;
  const sinceEpoch = `(extract(epoch from ${value}) * ${isCoarse ? 1e3 : 1e6})::int8`;
  const part = (unit: string) => `trim_scale(extract(${unit} from ${value}))`;
  const forms: Readonly<Record<string, string>> = {
    ...Object.fromEntries(
      ["int2", "int4", "int8", "float4", "float8", "bool", "bpchar", "inet"].map((plain) => [plain, value]),
    ),
    money: `${value}::numeric::text`,
    bytea: `replace(encode(${value}, 'base64'), e'\\n', '')`,
    date: `${value} - date '1970-01-01'`,
    time: sinceEpoch,
    timestamp: sinceEpoch,
    timestamptz: `to_char(${value} at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.${isCoarse ? "MS" : "US"}"Z"')`,
    interval: `'P' || ${part("year")} || 'Y' || ${part("month")} || 'M' || ${part("day")} || 'DT' ||
      ${part("hour")} || 'H' || ${part("minute")} || 'M' || ${part("second")} || 'S'`,
    vector: `${value}::real[]`,
    halfvec: `${value}::real[]`,
  };
  return forms[type] ?? `${value}::text`;
}

function selected(column: Column): string {
  const { name, isArray } = column;
  const elements = `case when ${name} is not null then array(select ${encoded("element", column)} from unnest(${name}) element) end`;
  return `to_json(${isArray ? elements : encoded(name, column)}) as ${name}`;
}

export async function expectedRows(client: pg.Client, table: string): Promise<Row[]> {
  const { rows: columns } = await client.query<Column>(
    `select quote_ident(attname) as name, coalesce(element.typname, base.typname) as type,
            greatest(atttypmod, declared.typtypmod) as modifier, element.oid is not null as "isArray"
       from pg_attribute join pg_type declared on declared.oid = atttypid join pg_type base on base.oid = pg_basetype(atttypid)
       left join pg_type element on element.oid = base.typelem and base.typcategory = 'A'
      where attrelid = $1::regclass and attnum > 0`,
    [table],
  );
  return (await client.query<Row>(`select ${columns.map(selected).join()} from ${table}`)).rows;
}
