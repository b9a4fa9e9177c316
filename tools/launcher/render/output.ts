/** The rendered objects as YAML, in one text or in one file for each component. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Scalar, stringify } from "yaml";
import { UsageError } from "../terminal/usage-error.ts";
import type { Rendered } from "./objects.ts";

const header = `# This output of bana-data-layer is for review only. Do not apply it.
# Its secrets are placeholders, so Kubernetes refuses its Secrets. Deploy with Pulumi.
`;

/** Kubernetes reads YAML 1.1, in which `on` and `off` are booleans unless they are quoted. */
const format = { lineWidth: 0, compat: "yaml-1.1" } as const;

/** PyYAML cannot read an unquoted `=`. */
const quoteEquals = (_key: unknown, value: unknown) =>
  value === "=" ? Object.assign(new Scalar(value), { type: Scalar.QUOTE_DOUBLE }) : value;

export const yamlOf = (objects: readonly Rendered[]): string =>
  header +
  objects
    .map(({ component, inputs }) => `---\n# Component: ${component}\n${stringify(inputs, quoteEquals, format)}`)
    .join("");

/** Replaces the files of an earlier run, so that a removed component shows in a diff. Other files are never touched. */
export function writeComponents(objects: readonly Rendered[], directory: string): void {
  mkdirSync(directory, { recursive: true });
  const earlier = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".yaml"))
    .map(({ name }) => [path.join(directory, name), path.basename(name, ".yaml")] as const)
    .filter(([file, component]) => readFileSync(file, "utf8").startsWith(`${header}---\n# Component: ${component}\n`))
    .map(([file]) => file);
  const fileOf = ({ component }: Rendered) => path.join(directory, `${component}.yaml`);
  const files = [...new Set(objects.map(fileOf))];
  const foreign = files.find((file) => existsSync(file) && !earlier.includes(file));
  if (foreign !== undefined)
    throw new UsageError(
      `${foreign} exists, and this command did not write it. Move it, or choose another folder with --out`,
    );
  for (const file of earlier) rmSync(file);
  for (const file of files) writeFileSync(file, yamlOf(objects.filter((object) => fileOf(object) === file)));
}
