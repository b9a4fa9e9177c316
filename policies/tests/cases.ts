import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import type { Resource } from "../kubernetes/objects.ts";
import type { KubernetesPoliciesArgs } from "../policies.ts";
import { resource, type Json } from "./support.ts";

const folder = join(__dirname, "cases");

export const caseNames = readdirSync(folder).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);

/** The objects of `cases/NAME.yaml`, and their configuration. */
export function caseOf(name: string): { readonly stack: Resource[]; readonly config: KubernetesPoliciesArgs } {
  const read = (extension: string) => readFileSync(join(folder, `${name}.${extension}`), "utf8");
  const stack = parseAllDocuments(read("yaml")).map((document) => {
    const props = document.toJS() as
      { apiVersion: string; kind: string; metadata: { name: string } } | { $type: string; $name: string; props: Json };
    if ("$type" in props) return resource(props.$type, props.props, props.$name);
    return resource(
      `kubernetes:${props.apiVersion.replace(/^v1$/, "core/v1")}:${props.kind}`,
      props,
      props.metadata.name,
    );
  });
  return { stack, config: JSON.parse(read("json")) as KubernetesPoliciesArgs };
}
