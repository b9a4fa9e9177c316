/** Tier `integration`: scripts and clients against real servers on this machine, without a cluster. */
import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { availableParallelism } from "node:os";
import { delimiter, join } from "node:path";
import { cached } from "../../tools/local/artifacts/cache.ts";
import { unpack } from "../../tools/local/artifacts/debian.ts";
import { redisPrograms } from "../integration/scripts/redis-programs.ts";
import { connectorFolders } from "../suites.ts";
import { rcloneFolder, s3Server } from "../support/servers/store-programs.ts";
import { runJest, unlessEmpty } from "./jest.ts";
import { inPidNamespace, serverProblems } from "./machine.ts";
import type { Step } from "./step.ts";

/** The oldest Debian release that the tests run on; its programs also run on later ones. */
const debian = { suite: "bookworm", packages: ["busybox"] } as const;

/** Tests of the scripts whose images are based on Alpine. PostgreSQL's tests run in the root file system of its image. */
const onAlpine = "tests/integration/scripts/(kafka|object-store|redis|userlist)";

// As the namespace's first process, the shell reaps the children of killed servers.
const wrapper = [...inPidNamespace, "/bin/sh", "-c", '"$@"; exit', "init"];
// These tests wait for servers for much of their time, so more of them run at once than there are cores.
const pace = [`--maxWorkers=${availableParallelism() + 2}`, "--testSequencer=./tests/longest-first.mjs"];
const jest = { config: "tests/jest.config.mjs", wrapper };

/** The tests with the real Debezium, which the tier leaves to their suite. */
export const connectorStep = (cwd: string, name: string, only?: string): Step => ({
  name,
  problems: serverProblems(),
  run: async (log) => {
    const outcome = await runJest({ ...jest, cwd, log, only, args: [...pace, ...connectorFolders] });
    return unlessEmpty(outcome, connectorFolders, only);
  },
});

export function integrationSteps(cwd: string, cacheDir: string): readonly Step[] {
  const problems = serverProblems();
  const elsewhere = `--testPathIgnorePatterns=${[onAlpine, ...connectorFolders].join("|")}`;
  return [
    {
      name: "integration tests",
      problems,
      run: (log) => runJest({ ...jest, cwd, log, args: [...pace, "tests/integration/", elsewhere] }),
    },
    {
      name: "integration tests under BusyBox",
      problems,
      run: async (log) => {
        // Built first: the builds need the machine's own tools, which BusyBox would hide from the tests.
        await Promise.all([redisPrograms(), rcloneFolder(), s3Server()]);
        const path = (await applets(cacheDir, log)) + delimiter + (process.env["PATH"] ?? "");
        return runJest({ ...jest, cwd, log, args: [...pace, onAlpine], wrapper: [...wrapper, "env", `PATH=${path}`] });
      },
    },
  ];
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
