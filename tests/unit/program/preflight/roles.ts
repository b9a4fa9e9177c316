import { readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";

type Rule = Readonly<Record<"apiGroups" | "resources" | "verbs", readonly string[]>>;

/** The rights of a role in docs/, each in the form `list deployments.apps`. */
export function rightsOf(role: "preview" | "deployer"): string[] {
  const file = path.resolve(import.meta.dirname, `../../../../docs/${role}-role.yaml`);
  const { rules } = parse(readFileSync(file, "utf8")) as { rules: readonly Rule[] };
  return rules.flatMap(({ apiGroups, resources, verbs }) =>
    apiGroups
      .flatMap((group) => resources.map((plural) => (group === "" ? plural : `${plural}.${group}`)))
      .flatMap((resource) => verbs.map((verb) => `${verb} ${resource}`)),
  );
}

/** Whether the rights include this one, by name or with a wildcard for its API group. */
export const allows = (rights: readonly string[], { verb, resource }: { verb: string; resource: string }): boolean =>
  [resource, resource.replace(/^[^.]+/, "*")].some((each) => rights.includes(`${verb} ${each}`));
