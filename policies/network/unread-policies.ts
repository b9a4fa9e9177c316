/** The pack does not evaluate the rules of other engines, but it reads which pods and directions they can concern. */
import type { KubernetesObject } from "../kubernetes/objects.ts";
import { Notes, type Value } from "../kubernetes/value.ts";
import { nameLabel } from "./endpoints.ts";
import { directions, type Direction } from "./objects.ts";
import { everything, readSelector, selectorOf, type Requirement, type Selector } from "./selector.ts";

export interface Reach {
  readonly directions: readonly Direction[];
  readonly namespaces: Selector;
  readonly pods: Selector;
}

/** An object that may allow or deny connections, and whose rules the pack does not read. */
export interface UnreadPolicy {
  /** What `elsewhere` reports about it. */
  readonly question: string;
  readonly reach: readonly Reach[];
}

export const everywhere: Reach = { directions, namespaces: everything, pods: everything };

export function reachOf({ group, kind, partial, value }: KubernetesObject): readonly Reach[] {
  const root = value.withNotes(new Notes());
  const specs = [root.get("spec"), ...root.get("specs").items()].filter(({ isSet }) => isSet);
  if (partial || specs.length === 0 || root.get("specs").isUnknown) return [everywhere];
  return specs.flatMap((spec): Reach[] => {
    const reach = { ...everywhere, directions: directionsOf(spec) };
    const subjects = subjectsOf(group, kind, spec);
    if (subjects !== undefined) return subjects.map((subject) => ({ ...reach, ...subject }));
    const pods = readSelector(spec.get("podSelector"));
    // Any other kind may isolate a direction for which it has no rules, as a NetworkPolicy does.
    return [{ ...(/^(Egress|FQDN)/.test(kind) ? reach : everywhere), pods }];
  });
}

function directionsOf(spec: Value): readonly Direction[] {
  const types = spec.get("types");
  const named = directions.filter(
    (direction) =>
      [spec.get(direction), spec.get(`${direction}Deny`), spec.get("enableDefaultDeny", direction)].some(
        ({ isSet }) => isSet,
      ) || types.items().some((type) => type.content(direction)?.toLowerCase() === direction),
  );
  return named.length === 0 || types.isUnknown ? directions : named;
}

type Subject = Omit<Reach, "directions">;

const anyPod: Subject = { namespaces: everything, pods: everything };

/** Undefined for an engine whose selectors the pack does not know. */
function subjectsOf(group: string, kind: string, spec: Value): readonly Subject[] | undefined {
  if (group === "cilium.io") return ciliumSubjects(spec);
  if (group === "crd.antrea.io") return antreaSubjects(spec);
  if (group === "policy.networking.k8s.io") return [adminSubject(spec.get("subject"))];
  return group.endsWith("projectcalico.org") ? calicoSubjects(kind, spec) : undefined;
}

function adminSubject(subject: Value): Subject {
  const pods = subject.get("pods");
  return {
    namespaces: readSelector(pods.isSet ? pods.get("namespaceSelector") : subject.get("namespaces")),
    pods: readSelector(pods.get("podSelector")),
  };
}

/** Antrea takes `appliedTo` either for the whole policy or for each of its rules. */
function antreaSubjects(spec: Value): readonly Subject[] {
  const rules = directions.map((direction) => spec.get(direction));
  const holders = spec.get("appliedTo").isEmpty
    ? rules.flatMap((list) => (list.isUnknown ? [list] : list.items()))
    : [spec];
  const lists = holders.map((holder) => holder.get("appliedTo"));
  if (lists.length === 0 || lists.some(({ isList }) => !isList)) return [anyPod];
  return lists
    .flatMap((list) => list.items())
    .filter((entry) => !entry.get("nodeSelector").isMap)
    .map((entry) => ({
      namespaces: readSelector(entry.get("namespaceSelector")),
      pods: readSelector(entry.get("podSelector")),
    }));
}

/** Cilium adds labels of its own to those of a pod. Leaving out a requirement on one of them only widens the reach. */
function ciliumSubjects(spec: Value): readonly Subject[] {
  const all = readSelector(spec.get("endpointSelector")).requirements.map((each) => ({
    ...each,
    key: each.key.replace(/^(k8s|any):/, ""),
  }));
  // Reserved labels mark Cilium's own endpoints, such as those of its health checks.
  const isReserved = all.some(
    ({ key, operator }) => key.startsWith("reserved:") && ["In", "Exists"].includes(operator),
  );
  if (isReserved || spec.get("nodeSelector").isMap) return [];
  const prefix = "io.cilium.k8s.namespace.labels.";
  const ofNamespace = all
    .filter(({ key }) => key.startsWith(prefix))
    .map((each) => ({ ...each, key: each.key.slice(prefix.length) }));
  return [
    {
      namespaces: selectorOf([...ofNamespace, ...onNamespaceName(all, "io.kubernetes.pod.namespace")]),
      pods: selectorOf(all.filter(({ key }) => !/:|^io\.(cilium|kubernetes)\./.test(key))),
    },
  ];
}

/** Translates the requirements on the label in which an engine keeps the name of the namespace. */
function onNamespaceName(requirements: readonly Requirement[], label: string): readonly Requirement[] {
  return requirements.filter(({ key }) => key === label).map((each) => ({ ...each, key: nameLabel }));
}

function calicoSubjects(kind: string, spec: Value): readonly Subject[] {
  // A staged policy is not enforced, and these two flags confine a policy to the interfaces of nodes.
  if (kind.startsWith("Staged") || spec.get("preDNAT").flag() || spec.get("doNotTrack").flag()) return [];
  const isOfKubernetes = ({ key }: Requirement) => !/projectcalico\.org\/|^pc(ns|sa)\./.test(key);
  return calicoAlternatives(spec.get("namespaceSelector")).flatMap((ofNamespace) =>
    calicoAlternatives(spec.get("selector")).map((ofPod) => ({
      namespaces: selectorOf([
        ...ofNamespace.filter(isOfKubernetes),
        ...onNamespaceName(ofNamespace, "projectcalico.org/name"),
        ...onNamespaceName(ofPod, "projectcalico.org/namespace"),
      ]),
      pods: selectorOf(ofPod.filter(isOfKubernetes)),
    })),
  );
}

/** Reads terms that are joined by `&&` and `||`. An expression with groups in parentheses may select everything. */
function calicoAlternatives(expression: Value): readonly (readonly Requirement[])[] {
  const text = expression.content() ?? "";
  if (/(?<!has|all|global)\(/.test(text)) return [[]];
  return text.split("||").map((terms) => terms.split("&&").flatMap((term) => calicoTerm(term.trim()) ?? []));
}

/** Undefined for a term that a label selector cannot express, such as `starts with`. */
function calicoTerm(term: string): Requirement | undefined {
  const [, negation, label] = /^(!?) *has\( *([\w./-]+) *\)$/.exec(term) ?? [];
  if (label !== undefined)
    return { key: label, operator: negation ? "DoesNotExist" : "Exists", values: [], isIncomplete: false };
  const [, key, comparison, operand = ""] =
    /^([\w./-]+) *(==|!=|\bnot in|\bin) *(["'{][\w\s.,"'}-]+)$/.exec(term) ?? [];
  if (key === undefined) return undefined;
  const values = [...operand.matchAll(/["']([^"']*)["']/g)].map(([, value = ""]) => value);
  return { key, operator: comparison === "==" || comparison === "in" ? "In" : "NotIn", values, isIncomplete: false };
}
