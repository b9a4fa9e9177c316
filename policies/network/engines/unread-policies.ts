/** The pack does not evaluate other engines' rules connection by connection. It reads which pods they may isolate or open. */
import { title, type KubernetesObject } from "../../kubernetes/objects.ts";
import { isClusterWide } from "../../kubernetes/other-engines.ts";
import { printable } from "../../kubernetes/printable.ts";
import { Notes, type Value } from "../../kubernetes/value.ts";
import { directions } from "../objects.ts";
import { readSelector } from "../selector.ts";
import { adminReach } from "./admin.ts";
import { antreaReach } from "./antrea.ts";
import { calicoReach } from "./calico.ts";
import { ciliumReach } from "./cilium.ts";
import { perhaps, type Matcher } from "./matcher.ts";
import { itemsOf, type Reach, type Reading } from "./reach.ts";
import type { References } from "./references.ts";

/** An object that may allow or deny connections, and whose rules the pack does not evaluate. */
export interface UnreadPolicy {
  readonly title: string;
  /** What `elsewhere` reports about it. */
  readonly question: string;
  readonly reach: readonly Reach[];
}

export const everywhere: readonly Reach[] = directions.map((direction) => ({
  direction,
  pods: perhaps,
  isolates: true,
  allows: true,
}));

const readers = new Map<string, (spec: Value, reading: Reading) => readonly Reach[]>([
  ["cilium.io", ciliumReach],
  ["crd.antrea.io", antreaReach],
  ["crd.projectcalico.org", calicoReach],
  ["projectcalico.org", calicoReach],
  ["policy.networking.k8s.io", adminReach],
  // Amazon's kind has the same fields as that of Kubernetes.
  ["networking.k8s.aws/ClusterNetworkPolicy", adminReach],
]);

const selectorFields = ["appliedTo", "endpointSelector", "namespaceSelector", "nodeSelector", "selector", "subject"];

export function readOtherPolicy(object: KubernetesObject, references: References): UnreadPolicy {
  const { kind, name, namespace } = object;
  const where = isClusterWide(object) || namespace === undefined ? "" : ` in namespace ${namespace}`;
  const shown = isClusterWide(object) && namespace !== undefined ? printable(`${kind} ${name}`) : title(object);
  return {
    title: shown,
    question: `whether ${shown} allows or denies more connections${where}: the pack reads which pods it selects, but does not evaluate its rules`,
    reach: reachOf(object, references),
  };
}

function reachOf(object: KubernetesObject, references: References): readonly Reach[] {
  const read = readers.get(`${object.group}/${object.kind}`) ?? readers.get(object.group);
  if (read === undefined) return reachOfOtherKind(object);
  // Calico does not enforce a staged policy.
  if (object.kind.startsWith("Staged")) return [];
  const notes = new Notes();
  const root = object.value.asComplete().withNotes(notes);
  const specs = [root.get("spec"), ...itemsOf(root.get("specs"))].filter(({ isSet }) => isSet);
  if (object.partial && !specs.some((spec) => selectorFields.some((field) => spec.get(field).isSet)))
    return asUnreadable(everywhere, "the stack has only a patch of it, without a selector");
  const reading = { object, isClusterWide: isClusterWide(object), references, notes };
  const reach = specs.flatMap((spec) => (spec.isObject() ? read(spec, reading) : spec.isUnknown ? everywhere : []));
  // An unknown selector is not unreadable: the update will show it, and until then it is reported as unknown.
  for (const path of notes.unknown) object.notes.unknown.add(path);
  // The engines reject a whole policy for one invalid selector.
  const [invalid] = notes.malformed;
  return invalid === undefined ? reach : asUnreadable(reach, invalid.join(": "));
}

function asUnreadable(reach: readonly Reach[], problem: string): readonly Reach[] {
  return reach.map((each) => ({ ...each, pods: { problem } }));
}

/** Any other kind may isolate a direction for which it has no rules, as a NetworkPolicy does. */
function reachOfOtherKind({ kind, partial, value }: KubernetesObject): readonly Reach[] {
  const spec = value.asComplete().withNotes(new Notes()).get("spec");
  if (spec.isUnknown) return everywhere;
  // OpenShift's egress firewalls have no selector, because they apply to their whole namespace.
  if (!spec.get("podSelector").isSet && !kind.startsWith("Egress")) {
    const problem = partial ? "the stack has only a patch of it, without a selector" : "it has no spec.podSelector";
    return asUnreadable(everywhere, problem);
  }
  const selector = readSelector(spec.get("podSelector"));
  const pods: Matcher = (each) => each.isSelectedBy(selector);
  const isOnlyEgress = /^(Egress|FQDN)/.test(kind) && spec.get("egress").isSet && !spec.get("ingress").isSet;
  return everywhere
    .filter(({ direction }) => !isOnlyEgress || direction === "egress")
    .map((each) => ({ ...each, pods }));
}
