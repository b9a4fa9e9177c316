import * as z from "zod";
import { unwrap } from "../../components/settings/explain.ts";
import { settingsSchema } from "../../components/settings/schema.ts";
import { givenSettings } from "./given-settings.ts";
import { introduction } from "./introduction.ts";
import { code, table } from "./markdown.ts";
import { descriptionOf } from "./settings-type.ts";

const valueOf = (value: unknown) => code(typeof value === "string" && value !== "" ? value : JSON.stringify(value));

function fallback(schema: z.core.$ZodType): string {
  if (schema instanceof z.ZodDefault) return valueOf(schema.def.defaultValue);
  return schema instanceof z.ZodOptional ? "" : "required";
}

function values(schema: z.core.$ZodType): string {
  if (schema instanceof z.ZodEnum) return schema.options.map(valueOf).join(", ");
  if (schema instanceof z.ZodNumber) return `${String(schema.minValue)} to ${String(schema.maxValue)}`;
  if (schema instanceof z.ZodLiteral) return String(schema.value);
  if (schema instanceof z.ZodBoolean) return "true, false";
  if (schema instanceof z.ZodArray) return "list";
  if (schema instanceof z.ZodRecord) return "map";
  return "text";
}

/** A setting as `pulumi config set --path` takes it: a name with a dot is in brackets. */
const pathTo = (section: string, name: string) => (name.includes(".") ? `${section}["${name}"]` : `${section}.${name}`);

const header = ["Setting", "Description", "Values", "Default"];

/** A description with links to the pages that it names. */
const linked = (text: string) => text.replaceAll(/docs\/([a-z-]+\.md)/g, "[$1]($1)");

const sectionsOf = (schema: z.ZodObject) => Object.entries<z.core.$ZodType>(schema.shape);

/** The rows of the settings inside a section, or inside the entries of a list or map. */
function rowsIn(path: string, schema: z.core.$ZodType): string[][] {
  const inner = unwrap(schema);
  if (inner instanceof z.ZodObject) return sectionsOf(inner).flatMap(([name, part]) => rows(pathTo(path, name), part));
  if (inner instanceof z.ZodArray) return rowsIn(`${path}[]`, inner.element);
  // docs/search.md is the reference for collections.
  if (inner instanceof z.ZodRecord && path !== "search.collections") return rowsIn(`${path}.NAME`, inner.valueType);
  return [];
}

function rows(path: string, schema: z.core.$ZodType): string[][] {
  const inner = unwrap(schema);
  const description = linked(descriptionOf(schema));
  const below = rowsIn(path, schema);
  if (!(inner instanceof z.ZodObject)) return [[code(path), description, values(inner), fallback(schema)], ...below];
  return description === "" ? below : [[code(path), description, "section", ""], ...below];
}

/** The configuration reference as Markdown: every setting with its meaning, values and default. */
export function reference(schema: z.ZodObject): string {
  return sectionsOf(schema)
    .map(
      ([name, section]) =>
        `## ${name}\n\n${linked(descriptionOf(section))}.\n\n${table([header, ...rowsIn(name, section)])}`,
    )
    .join("\n\n");
}

/** The stacks for a cluster of one's own. */
const stacks = ["staging", "production"];

/** What these stacks set, with the value in each stack. */
function ofStacks(schema: z.ZodObject): string {
  const given = stacks.map(givenSettings);
  const lines = sectionsOf(schema)
    .flatMap(([name, section]) => rowsIn(name, section))
    .map(([setting = ""]) => {
      const values = given.map((settings) => settings.get(setting.replaceAll("`", "")));
      return [setting, ...values.map((value) => (value === undefined ? "" : valueOf(value)))];
    })
    .filter(([, ...values]) => values.some((value) => value !== ""));
  return table([["Setting", ...stacks.map(code)], ...lines]);
}

/** docs/configuration.md */
export const configurationPage = (): string =>
  `${introduction("configuration.md")}\n${ofStacks(settingsSchema)}\n\n${reference(settingsSchema)}\n`;
