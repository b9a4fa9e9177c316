import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { cached } from "../../tools/local/artifacts/cache.ts";
import { unpack } from "../../tools/local/artifacts/debian.ts";
import { redisPrograms } from "../integration/scripts/redis-programs.ts";
import { rcloneFolder, s3Server } from "../integration/scripts/store-programs.ts";
import { runJest } from "./jest.ts";
import type { Step } from "./step.ts";

/** The oldest Debian release that the tests run on; its programs also run on later ones. */
const debian = { suite: "bookworm", packages: ["busybox"] } as const;

/** Tests of the scripts whose images are based on Alpine. PostgreSQL's tests run in the root file system of its image. */
export const onAlpine = "tests/integration/scripts/(kafka|object-store|redis|userlist)";

/** Runs these tests with BusyBox, Alpine's shell and tools. */
export function busyboxStep(checkout: string, cacheDir: string): Step {
  return {
    name: "unit tests of scripts under BusyBox",
    run: async (log) => {
      // Built first: the builds need the machine's own tools, which BusyBox would hide from the tests.
      await Promise.all([redisPrograms(), rcloneFolder(), s3Server()]);
      const env = { ...process.env, PATH: (await applets(cacheDir, log)) + delimiter + (process.env["PATH"] ?? "") };
      return runJest({
        cwd: checkout,
        config: "tests/jest.config.mjs",
        args: [onAlpine],
        env,
        log,
        givesWay: true,
      });
    },
  };
}

/** A cached folder with a link to BusyBox for each applet. */
export async function applets(cacheDir: string, log: string): Promise<string> {
  const home = await cached({
    cacheDir,
    name: "busybox",
    inputs: debian,
    build: async (directory) => {
      await unpack({ path: log, note: () => undefined, progress: () => undefined }, cacheDir, directory, debian);
      mkdirSync(join(directory, "applets"));
      const names = execFileSync(join(directory, "usr/bin/busybox"), ["--list"], { encoding: "utf8" });
      for (const name of names.trim().split("\n")) symlinkSync("../usr/bin/busybox", join(directory, "applets", name));
    },
  });
  return join(home, "applets");
}
