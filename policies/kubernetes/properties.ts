/** The properties of a resource as Pulumi's engine sends them: JSON with markers for unknown values and secrets. */
import { types } from "node:util";

export const UNKNOWN = Symbol("unknown");

/** Stands for a secret: in findings, and for one of any type in a state that Pulumi cannot decrypt. */
export const redacted = "[secret]";

/** A boolean, number, string, list, asset, archive and object that is unknown in a preview. */
const unknownMarkers: ReadonlySet<unknown> = new Set([
  "1c4a061d-8072-4f0a-a4cb-0ff528b18fe7",
  "3eeb2bf0-c639-47a8-9e75-3b44932eb421",
  "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
  "6a19a0b0-7e62-4c92-b797-7f8e31da9cc2",
  "030794c1-ac77-496b-92df-f27374a8bd58",
  "e48ece36-62e2-4504-bad9-02848725956a",
  "dd056dcd-154b-4c76-9bd3-c8f88648b5ff",
]);

export function isUnknownValue(raw: unknown): boolean {
  if (typeof raw !== "string") return raw === UNKNOWN;
  return raw.length === 36 ? unknownMarkers.has(raw) : raw === redacted;
}

/** Whether a value waits for the update. A secret that Pulumi cannot decrypt does not. */
export function containsUnknown(raw: unknown): boolean {
  return typeof raw === "object" && raw !== null ? Object.values(raw).some(containsUnknown) : unknownMarkers.has(raw);
}

export function hasProperties(props: unknown): boolean {
  return Object.keys(withoutProxy(props) as object).length > 0;
}

export function isPlainObject(raw: unknown): raw is Record<string, unknown> {
  return typeof raw === "object" && raw !== null && !Array.isArray(raw);
}

/** Removes the policy SDK's proxy, which throws for unknown values and makes another proxy for each read. */
export function withoutProxy(props: unknown): unknown {
  return types.isProxy(props) ? ((props as Record<string, unknown>).__getSpecialProxyTarget ?? props) : props;
}

const signatureKey = "4dabf18193072939515e22adb298388d";
export const secretSignature = "1b47061264138c4ac30d75fd1eb44270";

export function isSecret(raw: unknown): raw is { value: unknown } {
  return isPlainObject(raw) && raw[signatureKey] === secretSignature;
}

export function asSecret(value: unknown): unknown {
  return { [signatureKey]: secretSignature, value };
}

/** The value itself; of a secret, its content. */
export function contentOf(raw: unknown): unknown {
  return isSecret(raw) ? contentOf(raw.value) : raw;
}

/** Sets a property. A secret stays a secret. */
export function writeProperty(holder: Record<string, unknown>, key: string, value: unknown): void {
  const old = holder[key];
  if (isSecret(old)) old.value = value;
  else holder[key] = value;
}
