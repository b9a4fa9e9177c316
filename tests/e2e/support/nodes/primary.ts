import { attempt, type Result } from "../../../support/command.ts";
import { database } from "../postgresql.ts";

/** Runs SQL in the container of a server's process, where kubectl cannot reach. Gives up after so many seconds. */
export function writeOnItsNode(pid: number, statement: string, timeout: number): Promise<Result> {
  const asPostgres = [`--target=${pid}`, "--mount", "--setuid=26", "--setgid=26", "--"];
  const psql = ["/usr/lib/postgresql/17/bin/psql", "-X", "--host=/controller/run", database];
  return attempt("nsenter", [...asPostgres, ...psql, `--command=${statement}`], { timeout });
}
