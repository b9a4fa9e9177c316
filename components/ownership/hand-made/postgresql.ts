/** Asks a primary that somebody made by hand whether this program's server can take its place. */
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { NoAnswer } from "../../kubernetes/client/exec.ts";
import { log } from "../../contract/messages.ts";
import { psql } from "../../contract/psql.ts";
import { setCommand } from "../../settings/commands.ts";
import { placeIn, type Server } from "./servers.ts";

const query = "select rolsuper, current_setting('max_connections') from pg_roles where rolname = 'postgres'";

const noSuperuser = (statement: string) =>
  new Error(
    `it has no superuser postgres, which this program's servers start with. As its superuser, run \`${statement}\``,
  );

/** @throws Error with what to change first */
export async function checkPrimary(api: ClusterApi, primary: Server, maxConnections: number): Promise<void> {
  const argv = [...psql, "--no-password", "--dbname=postgres", `--command=${query}`];
  const answer = await api.execute(placeIn(primary), { purpose: "name its limits", argv }).catch((error: unknown) => {
    if (error instanceof NoAnswer) throw error;
    if (/role "postgres" (does not exist|is not permitted)/.test(String(error))) {
      throw noSuperuser(`${String(error).includes("exist") ? "create" : "alter"} role postgres superuser login`);
    }
    // For example, it asks for a password in its own pod too, which the new server will not.
    void log.warn(
      `The PostgreSQL primary could not be asked (${String(error)}). Before the takeover, see that it has a superuser ` +
        `postgres, and that it allows no more than ${maxConnections} connections (postgresql.maxConnections).`,
    );
    return "";
  });
  const [isSuperuser, limit] = answer.trim().split("|");
  if (isSuperuser === "f") throw noSuperuser("alter role postgres superuser login");
  if (limit !== undefined && Number(limit) > maxConnections) {
    throw new Error(
      `it allows ${limit} connections and the settings ${maxConnections}, so that clients would be locked out. ` +
        `Keep them: ${setCommand("postgresql.maxConnections", limit)}`,
    );
  }
}
