/** Go's compiled packages: gigabytes that builds share while they run, and that nothing needs afterwards. */
import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { withLock } from "./cache.ts";

let hasFailed = false;

/**
 * Runs `work` with the project's own build cache of Go. Calls may nest, and overlap with those of other processes: the
 * last one removes the cache. After a failure it stays, also when other builds end later, so that the next start resumes.
 */
export async function withGoCache<T>(cacheDir: string, work: (directory: string) => Promise<T>): Promise<T> {
  const [directory, lock] = [path.resolve(cacheDir, "go-build"), path.resolve(cacheDir, "locks/go-build")];
  const result = await withLock(lock, () => work(directory), { mode: "shared" }).catch((error: unknown) => {
    hasFailed = true;
    throw error;
  });
  const ifUnused = ["--exclusive", "--nonblock", "--conflict-exit-code=0", lock];
  if (!hasFailed) await promisify(execFile)("flock", [...ifUnused, "rm", "-rf", directory]);
  return result;
}

let lastBuild: Promise<unknown> | undefined;

/** Runs builds after those that this process asked for earlier: side by side, each would compile their common packages. */
export function inTurn<T>(build: () => Promise<T>): Promise<T> {
  const result = lastBuild?.then(build, build) ?? build();
  lastBuild = result;
  return result;
}
