/** Reads command lines and configuration files. What cannot be read becomes an entry without its text, which may be secret. */

export type Entry = readonly [name: string, value: string];

const unquoted = (word: string) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2");

/** The simple commands of a command line: itself, or those in the script of `sh -c`. */
export function commandsOf(argv: readonly string[]): string[][] {
  const flag = argv.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  if (!/(^|\/)(ba|a|da)?sh$/.test(argv[0] ?? "") || flag < 0) return [[...argv]];
  const script = (argv[flag + 1] ?? "").replace(/\\\n|[\d&]?> *(\/dev\/null|&\d)/g, " ");
  const commands: string[][] = [[]];
  for (const [word] of script.matchAll(/#.*|[;&|\n]|(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s;&|])+/g)) {
    const current = commands.at(-1) ?? [];
    const isKeyword = current.length === 0 && /^(exec|if|then|else|fi|until|while|do|done|!)$/.test(word);
    if (/^[;&|\n]$/.test(word)) commands.push([]);
    else if (!isKeyword && !word.startsWith("#")) current.push(unquoted(word));
  }
  return commands.filter((command) => command.length > 0);
}

const routine =
  /^(\S*\/)?(set|true|exit|test|\[|echo|sleep|nc|nslookup|getent|pg_isready|mkdir|chown|chmod|kill|killall|pg_ctl|kafka-server-stop\.sh|rm -\w+ \S*(lost\+found|postmaster\.pid)$|redis-cli .*(shutdown|save))( |$)/i;

/** Whether a command only waits, prepares a folder or stops the server. The new pods do that themselves. */
export const isRoutine = (command: readonly string[]): boolean =>
  routine.test(command.join(" ")) && !/[>`]|\$\(\w+ /.test(command.join(" "));

/** The options `--name=value`, `--name value...`, `-c name=value` and `--override name=value`. */
export function optionsOf(words: readonly string[]): Entry[] {
  const options: [string, string[]][] = [];
  for (const [index, word] of words.entries()) {
    const previous = words[index - 1] ?? "";
    if (/^(-c|--override)$/.test(word)) continue;
    const text = /^(-c|--override)$/.test(previous) ? `--${word}` : word.replace(/^-c ?(?=[\w.]+=)/, "--");
    // A password may look like an option.
    const isValue = /^--[\w-]*(pass|auth|key)$/.test(previous);
    const [, long, value, short] = (!isValue && /^--([\w.-]+)(?:[= ](.*))?$|^(-[a-zA-Z])$/s.exec(text)) || [];
    const name = long?.toLowerCase() ?? short;
    const last = options.at(-1);
    if (name !== undefined) options.push([name, value === undefined ? [] : [value]]);
    else if (last) last[1].push(word);
    else options.push(["without a name", [word]]);
  }
  return options.map(([name, values]) => [name, values.join(" ")]);
}

/** The lines without comments, continued lines joined. */
export const linesOf = (text: string): string[] =>
  text
    .replace(/\\\r?\n\s*/g, "")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => !/^([#;]|$)/.test(line));

/** The lines `name = value` and `name value`. Sections other than the main one become prefixes. */
export function entriesOf(text: string): Entry[] {
  let prefix = "";
  return linesOf(text).flatMap((line): Entry[] => {
    const section = /^\[(\w+)\]$/.exec(line)?.[1];
    if (section !== undefined) {
      prefix = /^(pgbouncer|server)$/.test(section) ? "" : `${section}.`;
      return [];
    }
    const [, name = "without a name", rest = ""] = /^([\w.*%-]+)(?:\s*=\s*|\s+)(.*)$/.exec(line) ?? [];
    const quoted = /^'((?:[^']|'')*)'/.exec(rest)?.[1]?.replace(/(['\\])\1/g, "$1");
    return [[prefix + name.toLowerCase(), quoted ?? unquoted(rest.replace(/\s+#.*/, ""))]];
  });
}

/** The leaves of an object by their paths. A list is one leaf. */
export function leavesOf(value: unknown, path = ""): Entry[] {
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return value.length === 0 ? [] : [[path, JSON.stringify(value)]];
  if (typeof value !== "object") return [[path, typeof value === "string" ? value : JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, path === "" ? key : `${path}.${key}`));
}

export const prefixed = (prefix: string, entries: Iterable<Entry>): Entry[] =>
  [...entries].map(([name, value]) => [`${prefix} ${name}`, value]);

/** The text with the DNS names of the layer's Services in their shortest form. */
export const withShortHosts = (text: string): string =>
  text.replace(/\.nx-(persistent|broker|search)(\.svc[\w.-]*)?(?![\w.-])/g, "");
