/** The objects of the embedded cluster's bucket, which are files of this machine. */
import { chmodSync, globSync, renameSync, statSync, copyFileSync, truncateSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { session } from "../session.ts";

export const drill = { namespace: "nx-persistent", name: "nx-postgresql-drill" };

/** The files of the first PostgreSQL cluster whose names begin like this, the newest last. */
export const archived = (start = ""): string[] =>
  globSync(
    join(session().stateDir, "data/volumes/*_versitygw/buckets/bana/postgresql/nx-postgresql/**", `${start}*.*`),
  ).sort();

/** Makes all objects too old for an upload that is still under way. */
function age(): void {
  const limit = new Date(Date.now() - 90_000);
  for (const file of archived()) if (statSync(file).mtime > limit) utimesSync(file, limit, limit);
}

/**
 * Damages the newest object of this name. The store answers a request for an `unreadable` one with an error.
 * @returns what repairs it
 */
export function spoil(start: string, fault: "missing" | "cut" | "unreadable"): () => void {
  const file = archived(start).findLast((each) => !/\.(backup|partial)\b/.test(each));
  if (file === undefined) throw new Error(`the bucket has no ${start}`);
  const aside = join(session().stateDir, "spoiled");
  renameSync(file, aside);
  if (fault !== "missing") copyFileSync(aside, file);
  if (fault === "cut") truncateSync(file, Math.floor(statSync(file).size / 2));
  if (fault !== "missing") chmodSync(file, fault === "cut" ? 0o644 : 0);
  age();
  return () => renameSync(aside, file);
}
