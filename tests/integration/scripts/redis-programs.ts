import { cached, type Inputs } from "../../../tools/local/artifacts/cache.ts";
import { installPrograms } from "../../../tools/local/artifacts/conda.ts";
import { redisPackages } from "../../../tools/local/images/redis.ts";
import { cacheDirectory } from "../../../tools/launcher/cache-directory.ts";

const log = { path: "/dev/null", note: () => undefined, progress: () => undefined };

/** Environment variables with which a command finds the programs of the embedded cluster's Redis. */
export async function redisPrograms(): Promise<{ readonly PATH: string }> {
  const home = await cached({
    cacheDir: cacheDirectory(),
    name: "redis-programs",
    inputs: redisPackages as unknown as Inputs,
    build: (directory) => installPrograms(log, cacheDirectory(), redisPackages, directory),
  });
  return { PATH: `${home}:${process.env["PATH"] ?? ""}` };
}
