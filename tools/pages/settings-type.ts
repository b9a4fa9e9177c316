/** The settings' type with a comment on each, for editors: a type that is inferred from the schema has none. */
import * as z from "zod";
import { unwrap } from "../../components/settings/explain.ts";
import { settingsSchema } from "../../components/settings/schema.ts";

const isWrapper = (schema: z.core.$ZodType) => unwrap(schema) !== schema;

/** The description, set before or after the default. */
export function descriptionOf(schema: z.core.$ZodType): string {
  const own = schema instanceof z.ZodType ? schema.description : undefined;
  return own ?? (isWrapper(schema) ? descriptionOf(unwrap(schema)) : "");
}

function comment(schema: z.core.$ZodType): string {
  const fallback = schema instanceof z.ZodDefault ? `\n@default ${JSON.stringify(schema.def.defaultValue)}` : "";
  // A schedule may have these two characters.
  return `/** ${(descriptionOf(schema) + fallback).replaceAll("*/", "*\\/")} */`;
}

/** @param inferred the same part of the schema's own type, which single values keep */
function typeOf(schema: z.core.$ZodType, inferred: string): string {
  const inner = unwrap(schema);
  const part = (key: string) => `NonNullable<${inferred}>[${key}]`;
  const isSection = (each: z.core.$ZodType) => unwrap(each) instanceof z.ZodObject;
  if (inner instanceof z.ZodArray && isSection(inner.element)) return `(${typeOf(inner.element, part("number"))})[]`;
  if (inner instanceof z.ZodRecord && isSection(inner.valueType))
    return `Record<string, ${typeOf(inner.valueType, part("string"))}>`;
  if (!(inner instanceof z.ZodObject)) return inferred;
  const lines = Object.entries<z.core.$ZodType>(inner.shape).map(
    ([name, each]) => `${comment(each)}\n"${name}"?: ${typeOf(each, part(`"${name}"`))} | undefined;\n`,
  );
  const others = inner.def.catchall instanceof z.ZodUnknown ? "[other: string]: unknown;\n" : "";
  return `{\n${lines.join("")}${others}}`;
}

/** The package's components/settings/input.d.ts. */
export const settingsDeclaration = (): string =>
  `import type { SchemaInput } from './schema.ts';\nexport type SettingsInput = ${typeOf(settingsSchema, "SchemaInput")};\n`;
