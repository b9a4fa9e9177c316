/** Reads a stack's settings from its file, without Pulumi and without the passphrase. */
import { readSettings, type Settings } from "../../../components/settings/index.ts";
import { applyMergePatch, isMapping, type Mapping } from "../../../components/settings/merge-patch.ts";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { isForEmbeddedCluster, project, projectFile, type StackFile } from "../pulumi/stack-files.ts";

/** Tells the user of something that the output lacks or assumes. */
export type Note = (text: string) => void;

const placeholder = "placeholder";

/** An encrypted setting gets the first of these values that it accepts, and otherwise its default. */
const substitutes = [placeholder, "https://placeholder.invalid", "192.0.2.0/24"];

/** Paths of settings that are secret even in clear text: the object store's keys, and servers' parameters by their names. */
const secretPaths = [
  /^objectStore\.credentials\.(accessKeyId|secretAccessKey)$/,
  /\.(config|parameters)\..*(password|passphrase|[-_.]pass|secret|token|[-_.]key|jaas\.config|conninfo)$/i,
];

/** A key without a namespace belongs to the project. */
const sectionsOf = ({ config }: StackFile) =>
  Object.entries(config ?? {})
    .filter(([key]) => key.startsWith(`${project}:`) || !key.includes(":"))
    .map(([key, value]) => [key.replace(`${project}:`, ""), value] as const);

/** The sections of settings in a stack's file, on top of those in Pulumi.yaml. */
export function givenSettings(file: StackFile): Mapping {
  const settings: Record<string, unknown> = Object.fromEntries(sectionsOf(file));
  for (const [name, declared] of sectionsOf(projectFile)) {
    const [shared, own] = [isMapping(declared) ? (declared["value"] ?? declared["default"]) : declared, settings[name]];
    if (shared === undefined) continue;
    settings[name] = isMapping(shared) && isMapping(own) ? applyMergePatch(shared, own) : (own ?? shared);
  }
  return settings;
}

/** Pulumi hands every section to the program as text. */
export const asConfiguration = (sections: Mapping): Record<string, string> =>
  Object.fromEntries(
    Object.entries(sections)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [`${project}:${name}`, typeof value === "string" ? value : JSON.stringify(value)]),
  );

const isEncrypted = (value: unknown) => isMapping(value) && Object.keys(value).join() === "secure";

function mapValues(value: unknown, change: (value: unknown, path: string) => unknown, path: string[] = []): unknown {
  const below = (item: unknown, key: string | number) => mapValues(item, change, [...path, String(key)]);
  if (Array.isArray(value)) return value.map(below).filter((item) => item !== undefined);
  if (!isMapping(value) || isEncrypted(value)) return change(value, path.join("."));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, below(item, key)]));
}

const isSecret = (path: string) => secretPaths.some((pattern) => pattern.test(path));

export function withoutEncrypted(given: Mapping, note: Note): Mapping {
  const accepts = (path: string) => (substitute: string) => {
    const { error } = settingsSchema.safeParse(mapValues(given, (value) => (isEncrypted(value) ? substitute : value)));
    return !error?.issues.some((issue) => issue.path.join(".") === path);
  };
  return mapValues(given, (value, path) => {
    if (!isEncrypted(value)) return value;
    const substitute = substitutes.find(accepts(path));
    if (!isSecret(path)) note(`${path} is encrypted. It counts as ${substitute ? `"${substitute}"` : "not set"}.`);
    return substitute;
  }) as Mapping;
}

/**
 * The settings with a placeholder for each secret, so that not even a digest of one can reach the output.
 * @throws InvalidSettings with all problems
 */
export function settingsOf(file: StackFile, note: Note): Settings {
  if (file.environment !== undefined) note("Settings from the stack's environments in Pulumi ESC were not read.");
  const given = { ...withoutEncrypted(givenSettings(file), note) };
  // `npm start` adds the keys of the embedded cluster's object store.
  if (isForEmbeddedCluster(file) && isMapping(given["objectStore"])) {
    const credentials = { accessKeyId: placeholder, secretAccessKey: placeholder };
    given["objectStore"] = { credentials, ...given["objectStore"] };
  }
  const settings = readSettings(project, asConfiguration(given));
  return mapValues(settings, (value, path) =>
    value !== undefined && isSecret(path) ? placeholder : value,
  ) as Settings;
}
