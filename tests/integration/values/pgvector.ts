/** pgvector, which CloudNativePG's image has and the image of these tests lacks. */
import { copyFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { cacheDirectory } from "../../../tools/launcher/cache-directory.ts";
import { cached } from "../../../tools/local/artifacts/cache.ts";
import { unpack } from "../../../tools/local/artifacts/debian.ts";
import { scripts } from "../../support/servers/server.ts";

const inputs = { suite: "trixie", packages: ["postgresql-17-pgvector"], onlyNamed: true } as const;

/** The extension's installation script, for a copy of its library that the server can load. */
export async function pgvectorScript(): Promise<string> {
  const cacheDir = cacheDirectory();
  const log = { path: "/dev/null", note: () => undefined, progress: () => undefined };
  const root = await cached({
    cacheDir,
    name: "pgvector",
    inputs,
    build: (directory) => unpack(log, cacheDir, directory, inputs),
  });
  const library = path.join(scripts, "vector.so");
  // Overwriting the library would crash a server that has loaded it.
  if (!existsSync(library)) copyFileSync(path.join(root, "usr/lib/postgresql/17/lib/vector.so"), library);
  const folder = path.join(root, "usr/share/postgresql/17/extension");
  const file = readdirSync(folder).find((name) => /^vector--[\d.]+\.sql$/.test(name));
  if (file === undefined) throw new Error(`${folder} has no installation script of pgvector`);
  return readFileSync(path.join(folder, file), "utf8")
    .replace(/^\\echo.*/m, "")
    .replaceAll("MODULE_PATHNAME", library);
}
