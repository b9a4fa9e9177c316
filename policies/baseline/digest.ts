import { createHash } from "node:crypto";
import { contentOf, isPlainObject, isSecret, isUnknownValue, redacted } from "../kubernetes/properties.ts";
import type { GeneratedNames } from "./generated-names.ts";

/** A digest of properties that does not depend on secrets, generated names, or the order of keys and named items. */
export function digestOf(marked: unknown, names: GeneratedNames): string {
  return createHash("sha256").update(canonical(marked, names)).digest("hex").slice(0, 16);
}

function canonical(raw: unknown, names: GeneratedNames): string {
  // A password that is about to be replaced is unknown in the preview.
  if (isSecret(raw) || isUnknownValue(raw)) return typeof contentOf(raw) === "object" ? shapeOf(raw) : redacted;
  if (Array.isArray(raw)) {
    const items = raw.map((item) => canonical(item, names));
    return `[${(raw.every((item) => isPlainObject(item) && "name" in item) ? items.sort() : items).join()}]`;
  }
  if (!isPlainObject(raw)) return JSON.stringify(typeof raw === "string" ? names.stable(raw) : (raw ?? null));
  const fields = Object.entries(raw).map(([key, value]) => `${canonical(key, names)}:${canonical(value, names)}`);
  return `{${fields.sort().join()}}`;
}

/** The nesting and the switches of a secret list or object. A digest of its keys, texts or numbers would confirm guesses. */
function shapeOf(marked: unknown): string {
  if (typeof marked === "boolean") return String(marked);
  const raw = contentOf(marked);
  return typeof raw === "object" && raw !== null ? `(${Object.values(raw).map(shapeOf).sort().join()})` : redacted;
}
