/** The commands that messages print, for the settings as this program reads them. */
import { shellWord } from "./shell-word.ts";

export type Path = readonly PropertyKey[];

/** Namespace of the settings' keys. There is one: a program has one data layer, whose resources have fixed names. */
let namespace = "bana-data-layer";

/** Called with the namespace that the settings are read with. */
export const useNamespace = (name: string): void => {
  namespace = name;
};

/**
 * Keys that `pulumi config --path` takes without quotes. Between quotes, it could not read a backslash at the end: it escapes
 * the quote.
 */
const bare = /^([\w-]+|[^.[:]*\\)$/;

/** A path such as `postgresql.primary.limits`, with special characters quoted as `pulumi config --path` requires. */
function dotted(path: Path): string {
  return path
    .map((key, index) => {
      if (typeof key === "number") return `[${key}]`;
      const name = String(key);
      return bare.test(name) ? `${index === 0 ? "" : "."}${name}` : `["${name.replaceAll('"', '\\"')}"]`;
    })
    .join("");
}

/** A setting with its namespace. @param path its keys, or `section.key` if none has special characters */
export const settingAt = (path: string | Path): string =>
  `${namespace}:${typeof path === "string" ? path : dotted(path)}`;

/** The command that sets a value, which is no option even if it begins with a dash. */
export const setCommand = (path: string | Path, value: string | number, option = "--path"): string => {
  const text = String(value);
  return `\`pulumi config set ${option} ${shellWord(settingAt(path))} ${text.startsWith("-") ? "-- " : ""}${shellWord(text)}\``;
};

/** The command that adds values to a list, which has `length` items. */
export function appendCommand(list: string, length: number, values: readonly string[]): string {
  const items = values.map(
    (value, index) => `--plaintext ${shellWord(`${settingAt(list)}[${length + index}]=${value}`)}`,
  );
  return `\`pulumi config set-all --path ${items.join(" ")}\``;
}

/** The command that removes a setting. */
export const removeCommand = (path: string | Path): string =>
  `\`pulumi config rm --path ${shellWord(settingAt(path))}\``;
