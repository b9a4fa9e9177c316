/** Drizzle's column types, with values as SQL. */
export interface ColumnType {
  /** ENUM stands for the history's own enum. */
  readonly sql: string;
  readonly values: readonly string[];
  /** A value that PostgreSQL stores outside its row. */
  readonly large?: string;
  /** A type to which PostgreSQL converts all values without `using`. */
  readonly wider?: string;
}

const series = (element: string, count: number) => `array(select ${element} from generate_series(1, ${count}) n)`;
const digests = series("md5(n::text)", 150);
const floats = series("round(sin(n)::numeric, 4)", 900);
const [firstLabel, lastLabel] = ["enum_first(null::ENUM)", "enum_last(null::ENUM)"];
const moments = ["'2026-01-31 13:37:00.123456'", "'1969-07-20 20:17:40'", "now()"];

export const text: ColumnType = {
  sql: "text",
  values: ["''", "'xin chào'", `'it''s "null"'`],
  large: `${digests}::text`,
  wider: "varchar",
};

export const carriedTypes: readonly ColumnType[] = [
  text,
  { sql: "smallint", values: ["0", "-7"], wider: "integer" },
  { sql: "integer", values: ["10", "-2147483647"], wider: "numeric" },
  { sql: "bigint", values: ["1", "9007199254740991"], wider: "text" },
  { sql: "boolean", values: ["true", "false"] },
  { sql: "varchar(20)", values: ["'VND'", "' '"], wider: "varchar(40)" },
  { sql: "char(3)", values: ["'a'", "'abc'"], wider: "char(5)" },
  { sql: "numeric", values: ["0", "-12.500", "0.00000001"], wider: "numeric(20,4)" },
  { sql: "numeric(15,4)", values: ["10", "25000.1234"], wider: "numeric(18,4)" },
  { sql: "real", values: ["1.1", "'NaN'"], wider: "double precision" },
  { sql: "double precision", values: ["0.1", "1e100", "'-Infinity'"] },
  { sql: "json", values: [`'{"b":1, "a":2}'`, "'null'"], large: `to_json(${digests})`, wider: "jsonb" },
  { sql: "jsonb", values: ["'{}'", "'[1.50]'"], large: `to_jsonb(${digests})` },
  { sql: "uuid", values: ["'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'", "gen_random_uuid()"] },
  { sql: "bytea", values: ["''", "'\\xdeadbeef'"], large: `${digests}::text::bytea` },
  { sql: "date", values: moments, wider: "timestamp" },
  { sql: "time", values: moments },
  { sql: "time(0)", values: ["'08:00'", "'23:59:59'"], wider: "time" },
  { sql: "timestamp", values: moments, wider: "timestamptz" },
  { sql: "timestamp(3)", values: moments, wider: "timestamp" },
  { sql: "timestamptz", values: moments, wider: "timestamptz(3)" },
  { sql: "timestamptz(3)", values: moments, wider: "timestamptz" },
  { sql: "interval", values: ["'1 year 2 months 3 days 04:05:06.5'", "'-1 day'"] },
  { sql: "inet", values: ["'192.168.0.1/24'", "'::1'"] },
  { sql: "cidr", values: ["'10.0.0.0/8'", "'10.0.0.1/32'"], wider: "inet" },
  { sql: "macaddr", values: ["'08:00:2b:01:02:03'"], wider: "macaddr8" },
  { sql: "ENUM", values: [firstLabel, lastLabel], wider: "text" },
  { sql: "ENUM[]", values: ["'{}'", `array[${firstLabel}, ${lastLabel}]`] },
  { sql: "vector", values: ["'[1,2.5]'"], large: `${floats}::vector`, wider: "real[]" },
  { sql: "text[]", values: ["'{}'", `'{a,NULL,"b,c"}'`], large: digests },
  { sql: "integer[]", values: ["'{1,NULL}'"], large: series("hashint4(n)", 900), wider: "numeric[]" },
  { sql: "uuid[]", values: ["'{}'"], large: `${digests}::uuid[]` },
  { sql: "real[]", values: ["'{1.5}'"], large: floats },
  { sql: "numeric[]", values: ["'{1.50,2}'"], large: floats },
  { sql: "timestamptz[]", values: ["'{2026-01-31 13:37+07}'"], large: series("to_timestamp(abs(hashint4(n)))", 500) },
];

export const lostTypes: readonly ColumnType[] = [
  { sql: "integer[][]", values: ["'{{1,2},{3,4}}'"] },
  { sql: "interval[]", values: ["'{1 day}'"] },
  { sql: "integer generated always as (month * 2) stored", values: ["default"] },
];
