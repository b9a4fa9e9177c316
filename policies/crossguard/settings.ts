import { isDeepStrictEqual } from "node:util";
import type { PolicyConfigSchema } from "@pulumi/policy";
import { isPlainObject } from "../kubernetes/properties.ts";
import type { Exemption } from "./exemption.ts";

/** How a violation is reported. */
export type ViolationLevel = "disabled" | "advisory" | "mandatory";

/** The key under which the server gives each policy the `namespaces` of `all`. */
export const namespacesOfAll = Symbol("all.namespaces");

/** The settings of every policy, besides its `enforcementLevel`. */
export interface Settings {
  /** Levels of namespaces, by name or pattern (`legacy-*`); the name or else the longest matching pattern applies. */
  readonly namespaces?: Readonly<Record<string, ViolationLevel | NamespaceSettings>>;
  readonly [namespacesOfAll]?: Settings["namespaces"];
  /** Levels of single controls of the policy, by id. */
  readonly controls?: Readonly<Record<string, ViolationLevel>>;
  /** Exemptions from this policy, besides the pack's shared exemptions. */
  readonly exemptions?: readonly Exemption[];
  /** The level for objects that depend on unknown values. @default "advisory" */
  readonly unknown?: ViolationLevel;
}

export interface NamespaceSettings {
  readonly enforcementLevel?: ViolationLevel;
}

const levels: readonly ViolationLevel[] = ["disabled", "advisory", "mandatory"];

export const levelSchema = { type: "string" as const, enum: [...levels] };

const pattern = (description: string) => ({ type: "string" as const, minLength: 1, description });

export const exemptionsSchema = {
  type: "array" as const,
  items: {
    type: "object" as const,
    additionalProperties: false,
    required: ["reason"],
    properties: {
      namespace: pattern("Namespace of the object; * matches any text, here and below"),
      kind: pattern("Kind of the object"),
      name: pattern("Name of the object"),
      container: pattern("Name of the container"),
      images: { type: "array" as const, minItems: 1, items: pattern("Image of the container") },
      control: pattern("Policy, or control of a policy, to exempt from; default: all"),
      value: pattern("The only value to exempt, for example a capability"),
      until: { type: "string" as const, format: "date", description: "Last day of the exemption: YYYY-MM-DD, in UTC" },
      reason: { type: "string" as const, pattern: "\\S", description: "Why this is acceptable" },
    },
  },
};

/** The schema of `namespaces`, with a policy's own settings for a namespace. */
export function namespacesSchema(own: PolicyConfigSchema["properties"] = {}): PolicyConfigSchema["properties"][string] {
  return {
    type: "object",
    description: "Levels by namespace or pattern; the name applies, or else the longest matching pattern",
    additionalProperties: {
      type: ["string", "object"],
      pattern: `^(${levels.join("|")})$`,
      properties: { enforcementLevel: levelSchema, ...own },
      additionalProperties: false,
    },
  };
}

/** The configuration schema of a policy: its own settings and the shared ones. */
export function schemaOf(
  own: PolicyConfigSchema["properties"] = {},
  options: { readonly controls?: readonly string[]; readonly namespace?: PolicyConfigSchema["properties"] } = {},
): PolicyConfigSchema {
  return {
    properties: {
      ...own,
      namespaces: namespacesSchema(options.namespace),
      ...(options.controls && {
        controls: {
          type: "object",
          description: "Levels of single controls",
          properties: Object.fromEntries(options.controls.map((id) => [id, levelSchema])),
          additionalProperties: false,
        },
      }),
      exemptions: { ...exemptionsSchema, description: "Exemptions from this policy, each with its reason" },
      unknown: { ...levelSchema, description: "Level for objects that depend on unknown values; default: advisory" },
    },
  };
}

/** The names of a policy and of its controls. */
export function controlsOf(policy: { readonly name: string; readonly configSchema: PolicyConfigSchema }): string[] {
  const controls = policy.configSchema.properties.controls as PolicyConfigSchema | undefined;
  return [policy.name, ...Object.keys(controls?.properties ?? {})];
}

/** @throws if the configuration has an unknown key, so that a misspelt setting does not go unnoticed. */
export function rejectUnknownSettings(policy: string, schema: PolicyConfigSchema, config: object): void {
  const known = Object.keys(schema.properties);
  const unknown = Object.keys(config).filter((key) => !known.includes(key));
  if (unknown.length === 0) return;
  const error = new Error(
    `policy "${policy}" has no setting ${unknown.map((key) => `"${key}"`).join(", ")}; ` +
      `its settings are enforcementLevel, ${known.join(", ")}. Correct the file given with --policy-pack-config.`,
  );
  // The policy SDK prints the stack trace, which does not help here.
  error.stack = error.message;
  throw error;
}

/** @throws if the configuration names a policy that the pack does not have, which Pulumi would ignore. */
export function rejectUnknownPolicies(
  configured: readonly string[],
  policies: readonly { readonly name: string }[],
): void {
  const known = policies.map(({ name }) => name);
  const unknown = configured.filter((name) => name !== "all" && !known.includes(name));
  if (unknown.length === 0) return;
  throw new Error(
    `The pack has no policy ${unknown.map((name) => JSON.stringify(name)).join(", ")}; ` +
      `its policies are ${known.join(", ")}. Correct the name in the configuration.`,
  );
}

/** The entry for a namespace: the one with its name, or else with the longest matching pattern. */
export function settingFor<T>(
  byPattern: Readonly<Record<string, T>> = {},
  namespace: string | undefined,
): T | undefined {
  // An unknown namespace has a certain entry only if all namespaces have the same.
  if (namespace === undefined) return Object.keys(byPattern).length === 1 ? byPattern["*"] : undefined;
  if (Object.hasOwn(byPattern, namespace)) return byPattern[namespace];
  const fitting = Object.keys(byPattern)
    .filter((key) => matches(key, namespace))
    .sort((a, b) => b.length - a.length || (a < b ? -1 : 1));
  return fitting[0] === undefined ? undefined : byPattern[fitting[0]];
}

/** The level that a policy gives to a namespace, or else the one that `all` gives to it. */
export function levelOfNamespace(settings: Settings, namespace: string | undefined): ViolationLevel | undefined {
  const levelIn = (namespaces: Settings["namespaces"]) => {
    const setting = settingFor(namespaces, namespace);
    return typeof setting === "object" ? setting.enforcementLevel : setting;
  };
  return levelIn(settings.namespaces) ?? levelIn(settings[namespacesOfAll]);
}

/** The `namespaces` of `all`. @throws if its settings are invalid: Pulumi has no schema for them */
export function readAll(settings: Readonly<Record<string, unknown>>): Settings["namespaces"] {
  rejectUnknownSettings("all", { properties: { namespaces: namespacesSchema() } }, settings);
  const { namespaces } = settings;
  const isLevel = (given: unknown) =>
    levels.some((level) => given === level || isDeepStrictEqual(given, { enforcementLevel: level }));
  if (namespaces === undefined || (isPlainObject(namespaces) && Object.values(namespaces).every(isLevel)))
    return namespaces as Settings["namespaces"];
  throw new Error(
    `"namespaces" of "all" takes the levels ${levels.join(", ")}, as in {"live": "mandatory"}. Correct the configuration.`,
  );
}

/** The weakest of the levels that are set. */
export function weakest(...explicit: readonly (ViolationLevel | undefined)[]): ViolationLevel | undefined {
  return levels.find((level) => explicit.includes(level));
}

/** Whether a text matches a pattern in which the placeholder matches any text. */
export function matches(wildcard: string, text: string, placeholder = "*"): boolean {
  const [start = "", ...parts] = wildcard.split(placeholder);
  const end = parts.pop();
  if (end === undefined) return text === start;
  if (!text.startsWith(start) || !text.endsWith(end)) return false;
  // The first occurrence leaves the most text for the remaining parts, so backtracking is unnecessary.
  let from = start.length;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return from <= text.length - end.length;
}
