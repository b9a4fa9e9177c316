import { cacheDirectory } from "../../tools/launcher/cache-directory.ts";
import { cached } from "../../tools/local/artifacts/cache.ts";
import { unpack } from "../../tools/local/artifacts/debian.ts";

/** A cached folder with the files of these packages, without their dependencies. They run on Debian 12 and later. */
export function debianPackages(name: string, ...others: readonly string[]): Promise<string> {
  const [cacheDir, inputs] = [
    cacheDirectory(),
    { suite: "bookworm", packages: [name, ...others], onlyNamed: true } as const,
  ];
  const log = { path: "/dev/null", note: () => undefined, progress: () => undefined };
  return cached({ cacheDir, name, inputs, build: (directory) => unpack(log, cacheDir, directory, inputs) });
}
