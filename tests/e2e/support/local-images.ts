import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { session } from "./session.ts";

/** The images of stack `local`, by their settings. The tests' cluster cannot pull those that the pages mean. */
export function localImages(): Readonly<Record<string, string>> {
  const file = readFileSync(join(session().projectDirectory, "Pulumi.local.yaml"), "utf8");
  const { config } = parse(file) as { config: { "bana-data-layer:images": Record<string, string> } };
  return config["bana-data-layer:images"];
}
