import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Files } from "../../../kubernetes/objects/config-files.ts";

/** The init Job's SQL, beginning with the file that includes the others. A ConfigMap has no folders, so the names are flat. */
export function captureFiles(): Files {
  const paths = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" });
  const included = paths.filter((path) => path.endsWith(".sql")).sort();
  return Object.fromEntries(
    ["cdc.sql", ...included].map((path) => [basename(path), readFileSync(join(import.meta.dirname, path), "utf8")]),
  );
}
