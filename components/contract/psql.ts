/**
 * The beginning of a command line that runs SQL as superuser in a server's pod. The application can leave objects in its database
 * that are called like PostgreSQL's own: only these must be found. Prints rows as lines, with `|` between columns.
 */
export const psql = [
  ...["env", "PGOPTIONS=-c search_path=pg_catalog,pg_temp"],
  ...["psql", "--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--username=postgres"],
] as const;
