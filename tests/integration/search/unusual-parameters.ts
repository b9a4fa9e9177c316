import { expect } from "@jest/globals";
import { problemsWith } from "../../support/preflight.ts";
import type { Server } from "../../support/servers/server.ts";

/** Accepted values of the parameters that change how PostgreSQL prints or reads values and names. */
const parameters = {
  array_nulls: "off",
  backslash_quote: "off",
  client_encoding: "LATIN1",
  datestyle: "SQL, DMY",
  extra_float_digits: "-10",
  intervalstyle: "sql_standard",
  quote_all_identifiers: "on",
  search_path: "sale",
  timezone_abbreviations: "India",
  transform_null_equals: "on",
  xmlbinary: "hex",
  xmloption: "document",
};

export async function setUnusualParameters(primary: Server): Promise<void> {
  expect(problemsWith({ postgresql: { parameters } })).toEqual([]);
  for (const [name, value] of Object.entries(parameters))
    expect(primary.sql(`alter system set ${name} = '${value}'`)).toBe("");
  primary.sql("select pg_reload_conf()");
  await primary.until(() => primary.sql("show xmlbinary") === "hex");
}
