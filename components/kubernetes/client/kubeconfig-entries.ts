/** Reads kubeconfig files by kubectl's rules. The client library drops keys, and rejects a file for an incomplete entry that is not used. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";
import { setCommand } from "../../settings/commands.ts";
import { ClusterAccessError } from "./access-error.ts";
import { describeFiles, isInline } from "./kubeconfig-files.ts";

export interface ClusterEntry {
  readonly server: string;
  readonly "certificate-authority"?: string;
  readonly "certificate-authority-data"?: string;
  readonly "insecure-skip-tls-verify"?: boolean;
  readonly "tls-server-name"?: string;
  readonly "proxy-url"?: string;
  readonly extensions?: readonly { readonly name: string; readonly extension: unknown }[];
}

export interface LoginPlugin {
  readonly apiVersion?: string;
  readonly command: string;
  readonly env?: readonly { readonly name: string; readonly value: string }[];
  readonly provideClusterInfo?: boolean;
}

export interface UserEntry {
  readonly "client-certificate"?: string;
  readonly "client-certificate-data"?: string;
  readonly "client-key"?: string;
  readonly "client-key-data"?: string;
  readonly token?: string;
  readonly tokenFile?: string;
  readonly username?: string;
  readonly password?: string;
  readonly as?: string;
  readonly "as-uid"?: string;
  readonly "as-groups"?: string[];
  readonly "as-user-extra"?: Readonly<Record<string, string[]>>;
  readonly "auth-provider"?: object;
  readonly exec?: LoginPlugin;
}

/** What a context refers to, with absolute paths. */
export interface Entries {
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
  /** The file that has the context, its cluster and its user, without relative paths; undefined if no file does. */
  readonly selfContainedFile: string | undefined;
}

interface Kinds {
  readonly context: { readonly cluster?: string; readonly user?: string };
  readonly cluster: Partial<ClusterEntry>;
  readonly user: UserEntry;
}

const kinds = ["context", "cluster", "user"] as const;

type Entry = Partial<Kinds> & { readonly name: string; readonly file: string };

/** The entries of all files that exist, in their order. */
export function readEntries(files: readonly string[]): readonly Entry[] {
  return files.flatMap((file) => {
    if (!isInline(file) && !existsSync(file)) return [];
    try {
      const text = isInline(file) ? file : readFileSync(file, "utf8");
      const options = { merge: true, uniqueKeys: false };
      const lists = (parse(text, options) ?? {}) as Record<string, readonly Entry[] | null>;
      return kinds.flatMap((kind) =>
        (lists[`${kind}s`] ?? []).map((each) => ({ name: each.name, file, [kind]: each[kind] ?? {} })),
      );
    } catch (error) {
      // The other lines quote the file, and so perhaps a key.
      const cause = (error as Error).message.replace(/:?\n.*/s, "");
      throw new ClusterAccessError(
        `The kubeconfig in ${describeFiles([file])} cannot be read: ${cause}. Fix the file.`,
      );
    }
  });
}

export const contextsIn = (entries: readonly Entry[]): readonly string[] => [
  ...new Set(entries.filter((each) => each.context).map((each) => each.name)),
];

/** Of entries with the same name, the first one counts. */
export function entriesOf(name: string, files: readonly string[]): Entries {
  const [entries, paths] = [readEntries(files), describeFiles(files)];
  const find = (kind: keyof Kinds, wanted?: string) => entries.find((each) => each[kind] && each.name === wanted);
  const { context, file } = find("context", name) ?? {};
  if (!context) {
    const known = contextsIn(entries).map((each) => `"${each}"`);
    throw new ClusterAccessError(
      `There is no context "${name}" in ${paths}: it has ${known.join(", ") || "none"}. ` +
        `Add it to the kubeconfig, or choose another one with ${setCommand("cluster.context", "NAME")}.`,
    );
  }
  const [cluster, user] = [find("cluster", context.cluster), find("user", context.user)];
  const server = cluster?.cluster?.server ?? "";
  if (cluster === undefined || !URL.canParse(server)) {
    throw new ClusterAccessError(
      `Context "${name}" in ${paths} refers to no cluster with a URL. Define it with \`kubectl config set-cluster\`.`,
    );
  }
  const resolved = { cluster: resolvedPaths(cluster), user: user ? resolvedPaths(user) : {} };
  const isInOneFile = cluster.file === file && (user === undefined || user.file === file);
  const hasRelativePaths = Object.keys({ ...resolved.cluster, ...resolved.user }).length > 0;
  return {
    cluster: { ...cluster.cluster, ...resolved.cluster, server: server.replace(/\/+$/, "") },
    user: { ...user?.user, ...resolved.user },
    selfContainedFile: isInOneFile && !hasRelativePaths ? file : undefined,
  };
}

/** Only the fields that have a relative path, which starts at the folder of the entry's file. */
function resolvedPaths({ cluster, user, file }: Entry): object {
  const fields = { ...cluster, ...user };
  const absolute = (name: string) => path.resolve(path.dirname(file), name);
  const resolved: Record<string, unknown> = {};
  for (const key of ["certificate-authority", "client-certificate", "client-key", "tokenFile"] as const) {
    if (fields[key] && !path.isAbsolute(fields[key])) resolved[key] = absolute(fields[key]);
  }
  // A command without a folder is looked up on PATH.
  const command = fields.exec?.command ?? "";
  if (command.includes(path.sep) && !path.isAbsolute(command)) {
    resolved["exec"] = { ...fields.exec, command: absolute(command) };
  }
  return resolved;
}
