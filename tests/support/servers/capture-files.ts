import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { captureFiles } from "../../../components/stores/debezium/capture/files.ts";
import { scripts } from "./postgresql-pod.ts";

/** Puts the SQL of change data capture where the server's user can read it, as its Job mounts it. Returns the file to run. */
export function mountCapture(): string {
  const folder = path.join(scripts, "capture");
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(captureFiles())) writeFileSync(path.join(folder, name), text);
  return path.join(folder, "cdc.sql");
}
