import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { readFiles, type Files } from "../../../kubernetes/objects/config-files.ts";

/** The init Job's SQL, beginning with the file that includes the others. A ConfigMap has no folders, so the names are flat. */
export function captureFiles(): Files {
  const paths = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" });
  const included = paths.filter((path) => path.endsWith(".sql")).sort();
  const files = readFiles(import.meta.dirname, ["cdc.sql", ...included]);
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [basename(path), text]));
}
