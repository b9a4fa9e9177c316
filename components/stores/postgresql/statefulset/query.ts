import type { ClusterApi } from "../../../kubernetes/client/api.ts";
import type { ServerName } from "../../../settings/index.ts";
import { psql } from "../../../contract/psql.ts";
import { server } from "./endpoints.ts";

/**
 * Runs a query on a server, as superuser. Resolves with the lines that it prints; rejects if the server does not answer.
 * @param purpose what the query is for, in the message of a failure
 */
export async function queryOn(
  api: ClusterApi,
  name: ServerName,
  purpose: string,
  query: string,
): Promise<readonly string[]> {
  const place = { namespace: server(name).namespace, pod: `${name}-0`, container: "postgresql" };
  const argv = [...psql, `--command=${query}`];
  const printed = await api.execute(place, { purpose, argv });
  return printed.split("\n").filter((line) => line !== "");
}
