/** Contexts of the user's kubeconfig. */
import path from "node:path";
import { contextsIn, readEntries } from "../../../components/kubernetes/client/kubeconfig-entries.ts";
import { kubeconfigFiles } from "../../../components/kubernetes/client/kubeconfig-files.ts";

/** The names of all contexts. */
export const contextNames = (): readonly string[] => contextsIn(readEntries(kubeconfigFiles()));

/**
 * Looks up a context by name.
 * @throws Error that lists the existing contexts, if there is none of this name
 */
export function contextOf(name: string): { readonly kubeconfig: string; readonly context: string } {
  const [files, known] = [kubeconfigFiles(), contextNames()];
  if (known.includes(name)) return { kubeconfig: files.join(path.delimiter), context: name };
  throw new Error(
    [
      `There is no context "${name}" in ${files.join(" and ")}.`,
      ...(known.length > 0 ? ["Contexts:", ...known.map((each) => `  ${each}`)] : ["The kubeconfig has no contexts."]),
    ].join("\n"),
  );
}

const prefix = "context-";

/** Whether a state directory has the name of a context's one. */
export const isOfContext = (stateName: string): boolean => stateName.startsWith(prefix);

/** The name of a context's state directory in `.state`. */
export function stateNameOf(context: string): string {
  // Context names are often URLs or ARNs. Other characters become their code points, so that the mapping is injective.
  return `${prefix}${context.replaceAll(/[^A-Za-z0-9.-]/g, (character) => `_${character.codePointAt(0)?.toString(16) ?? ""}`)}`;
}
