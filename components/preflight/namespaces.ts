import { setCommand, removeCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import type { ClusterApi, LiveObject } from "../kubernetes/client/api.ts";
import { error, errorUnless, refused, warning, type Finding } from "../kubernetes/client/finding.ts";
import { isOfDataLayer, namespaces } from "../contract/names.ts";
import { podSpecInForce } from "./live.ts";

const enforce = "pod-security.kubernetes.io/enforce";

/** Whether BANA's namespaces are as `cluster.givenNamespaces` says: the program's, or made by somebody else. */
export async function checkNamespaces(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const answers = await Promise.all(namespaces.map((name) => cluster.lookUp<LiveObject>(`/api/v1/namespaces/${name}`)));
  const live = answers.flatMap(({ object }) => object?.metadata ?? []);
  const ofOthers = live.filter(({ labels }) => !isOfDataLayer(labels));
  if (!settings.cluster.givenNamespaces) {
    const [first] = ofOthers;
    if (first === undefined || (await cluster.may("patch", "namespaces", first.name))) return [];
    return [
      error(
        `cluster.givenNamespaces: namespace ${first.name} exists, and this user of the cluster may not patch it. If somebody else ` +
          `manages the namespaces: ${setCommand("cluster.givenNamespaces", "true")}`,
      ),
    ];
  }
  // Whoever may not read a namespace cannot tell whether the state has it, and Pulumi deletes what a program no longer declares.
  const ours = namespaces.filter(
    (_, at) => answers[at]?.state === "forbidden" || isOfDataLayer(answers[at]?.object?.metadata.labels),
  );
  const missing = namespaces.filter((_, at) => answers[at]?.state === "absent");
  const open = ofOthers.filter(({ labels }) => labels?.[enforce] !== "restricted").map(({ name }) => name);
  const findings = [
    ours.length > 0 &&
      refused(
        `cluster.givenNamespaces: ${ours.join(", ")} have the data layer's labels or cannot be read. If this stack made them, the ` +
          `update would delete them with all data. Leave them to it: ${removeCommand(["cluster", "givenNamespaces"])}`,
      ),
    missing.length > 0 &&
      errorUnless(
        (await podSpecInForce(cluster)) !== undefined,
        `cluster.givenNamespaces: there is no namespace ${missing.join(", ")}. Have them created`,
      ),
    open.length > 0 &&
      warning(
        `cluster.givenNamespaces: Pod Security is not enforced as restricted. Ask for \`kubectl label namespaces ${open.join(" ")} ` +
          `${enforce}=restricted --overwrite\``,
      ),
  ];
  return findings.filter((finding) => finding !== false);
}
