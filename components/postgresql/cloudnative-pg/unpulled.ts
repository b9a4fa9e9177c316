import type { ClusterApi } from "../../cluster/api.ts";
import { containerProblems, isImageProblem, problemLine, type PodStatus } from "../../cluster/container-problems.ts";
import { log } from "../../contract/messages.ts";
import { namespace, partsOf } from "./names.ts";

type ServerPod = PodStatus & { readonly metadata: { readonly annotations?: Readonly<Record<string, string>> } };

/** The image that the operator asked for. The pod's own may differ: a webhook may have put a mirror in its place. */
function requestedImage({ metadata }: ServerPod): string | undefined {
  const spec = JSON.parse(metadata.annotations?.["cnpg.io/podSpec"] ?? "{}") as {
    readonly containers?: readonly { readonly name: string; readonly image?: string }[];
  };
  return spec.containers?.find(({ name }) => name === "postgres")?.image;
}

/**
 * Deletes the pods of servers that cannot pull an image which the cluster no longer declares. The operator replaces only pods that
 * have started, and would wait for these for ever.
 *
 * @returns the problem of a server that cannot pull the declared image; undefined if there is none
 */
export async function replaceUnpulled(
  api: ClusterApi,
  cluster: string,
  declared: string | undefined,
): Promise<string | undefined> {
  let problemOfDeclared: string | undefined;
  for (const pod of await api.pods<ServerPod>(namespace, partsOf(cluster))) {
    const problem = containerProblems([pod]).find((each) => isImageProblem(each) && each.container === "postgres");
    if (problem === undefined || declared === undefined) continue;
    const image = requestedImage(pod) ?? declared;
    if (image === declared) problemOfDeclared = problemLine(problem);
    else {
      void log.info(`deleting pod ${pod.metadata.name}, which cannot pull the former image ${image}`);
      await api.delete({ apiVersion: "v1", kind: "Pod", metadata: pod.metadata }, "Background");
    }
  }
  return problemOfDeclared;
}
