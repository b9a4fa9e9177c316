import { readFileSync, writeFileSync } from "node:fs";
import { parse, parseDocument, type Document } from "yaml";
import { session } from "./session.ts";

/** Edits the stack's configuration file. */
export function changeConfiguration(change: (config: Document) => void): void {
  const config = parseDocument(readFileSync(session().configFile, "utf8"));
  change(config);
  writeFileSync(session().configFile, String(config));
}

/** Merges sections such as `bana-data-layer:redis` into the stack's configuration, as a reader of a page does. */
export function mergeConfiguration(yaml: string): void {
  changeConfiguration((config) => {
    const merge = (path: readonly string[], value: unknown): void => {
      if (typeof value !== "object" || value === null || Array.isArray(value))
        config.setIn(path, config.createNode(value));
      else for (const [key, inner] of Object.entries(value)) merge([...path, key], inner);
    };
    merge(["config"], parse(yaml));
  });
}
