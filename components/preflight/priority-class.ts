import type { Settings } from "../settings/index.ts";
import { errorUnless, type Finding } from "../kubernetes/client/finding.ts";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { podSpecInForce } from "./live.ts";

/** Whether the PriorityClass exists: without it, no pod is created. */
export async function checkPriorityClass(cluster: ClusterApi, { pods }: Settings): Promise<readonly Finding[]> {
  const { priorityClassName: name } = pods;
  if (name === undefined) return [];
  const found = await cluster.lookUp(`/apis/scheduling.k8s.io/v1/priorityclasses/${name}`);
  if (found.state !== "absent") return [];
  return [
    errorUnless(
      (await podSpecInForce(cluster))?.priorityClassName === name,
      `pods.priorityClassName: there is no PriorityClass ${name}, so that no pod could be created. Create it: ` +
        `\`kubectl create priorityclass ${name} --value=1000000\``,
    ),
  ];
}
