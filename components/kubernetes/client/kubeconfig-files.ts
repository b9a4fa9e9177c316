import { homedir } from "node:os";
import path from "node:path";

/** The kubeconfig files that kubectl, Pulumi's provider and this program read. */
export function kubeconfigFiles(env: NodeJS.ProcessEnv = process.env): readonly string[] {
  const given = (env["KUBECONFIG"] ?? "").split(path.delimiter).filter((file) => file !== "");
  return given.length > 0 ? given : [path.join(homedir(), ".kube", "config")];
}

/** Whether this is the contents of a kubeconfig. They are accepted wherever a path is, as in Pulumi's provider. */
export const isInline = (kubeconfig: string): boolean => /^\s*\{|\n\s*\S/.test(kubeconfig);

/** Names kubeconfigs in a message, which must not show their contents. */
export const describeFiles = (files: readonly string[]): string =>
  files.map((file) => (isInline(file) ? 'the argument "kubeconfig"' : file)).join(" and ");
