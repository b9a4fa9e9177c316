/** Gives the running pods of hand-made servers the labels by which this program's Services and network policies know them. */
import { ignoreMissing, type ClusterApi, type LiveObject, type PatchOperation } from "../../kubernetes/client/api.ts";
import { isOfDataLayer } from "../../contract/names.ts";
import { writeTo } from "../../kubernetes/update/writes.ts";

type Labels = Readonly<Record<string, string>>;

/** A planned StatefulSet or Deployment, with the labels of its pods, and its hand-made predecessor. */
export interface Succession {
  readonly former: LiveObject;
  readonly labels: Labels;
}

interface Owned extends LiveObject {
  readonly metadata: LiveObject["metadata"] & { readonly ownerReferences?: readonly { readonly uid: string }[] };
}

const added = (path: string, labels: Labels): PatchOperation[] =>
  Object.entries(labels).map(([key, value]) => ({
    op: "add",
    path: `${path}/labels/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`,
    value,
  }));

/** Why the pods cannot get their labels: nobody can change a selector. Undefined if they can. */
export async function refusalOfSelectors(
  api: ClusterApi,
  successions: readonly Succession[],
): Promise<string | undefined> {
  const problems: string[] = [];
  for (const { former, labels } of successions.filter((each) => !isOfDataLayer(each.former.metadata.labels))) {
    const sets = former.kind === "Deployment" ? await ownedBy(api, former, "apps/v1", "ReplicaSet") : [];
    const [problem] = [former, ...sets].flatMap(({ spec }) => {
      const { matchLabels = {} } = (spec as { selector: { matchLabels?: Labels } }).selector;
      const keys = Object.keys(matchLabels).filter((key) => key in labels && labels[key] !== matchLabels[key]);
      return keys.length === 0 ? [] : keys.join(", ");
    });
    if (problem !== undefined)
      problems.push(`${former.kind} ${former.metadata.namespace ?? ""}/${former.metadata.name}: ${problem}`);
  }
  if (problems.length === 0) return undefined;
  return [
    "Servers select their pods by labels to which this program gives other values. Nothing was changed. Remove these labels " +
      "from all selectors of your manifests. Delete the StatefulSets with `--cascade=orphan`, which leaves their pods running, " +
      "and the Deployments without it; then apply the manifests again:",
    ...problems,
  ].join("\n  - ");
}

/**
 * Labels the pods, and the templates of the pods that replace them until the takeover ends, which may be days later if it is
 * interrupted. Nothing restarts.
 */
export async function labelPods(api: ClusterApi, successions: readonly Succession[]): Promise<void> {
  const write = writeTo(api, "to give running pods the layer's labels");
  const labelAll = (pods: readonly Owned[], labels: Labels) =>
    Promise.all(pods.map((pod) => write.patch(pod, added("/metadata", labels)).catch(ignoreMissing)));
  await Promise.all(
    successions.map(async ({ former, labels }) => {
      if (isOfDataLayer(former.metadata.labels)) return;
      const template = added("/spec/template/metadata", labels);
      if (former.kind === "StatefulSet") {
        const pause = { op: "add", path: "/spec/updateStrategy", value: { type: "OnDelete" } } as const;
        await write.patch(former, [pause, ...template]);
        await labelAll(await ownedBy(api, former, "v1", "Pod"), labels);
        return;
      }
      await write.patch(former, [{ op: "add", path: "/spec/paused", value: true }]);
      for (const set of await ownedBy(api, former, "apps/v1", "ReplicaSet")) {
        // The new Deployment adopts it by its labels, and replaces its pods step by step.
        await write.patch(set, [...added("/metadata", labels), ...template]);
        await labelAll(await ownedBy(api, set, "v1", "Pod"), labels);
      }
    }),
  );
}

async function ownedBy(api: ClusterApi, owner: LiveObject, apiVersion: string, kind: string): Promise<Owned[]> {
  const objects = await api.list<Owned>({ apiVersion, kind }, owner.metadata.namespace);
  return objects
    .filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
    .map((object) => ({ ...object, apiVersion, kind }));
}
