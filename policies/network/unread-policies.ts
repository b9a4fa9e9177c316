/** The pack does not evaluate the rules of other engines, but it reads which pods and directions they can concern. */
import type { KubernetesObject } from "../kubernetes/objects.ts";
import { Notes, type Value } from "../kubernetes/value.ts";
import { nameLabel } from "./endpoints.ts";
import { directions, type Direction } from "./objects.ts";
import { everything, readSelector, selectorOf, type Selector } from "./selector.ts";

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
    if (group === "cilium.io")
      return spec.get("nodeSelector").isMap ? [] : [{ ...reach, ...ciliumSubject(spec.get("endpointSelector")) }];
    if (group === "policy.networking.k8s.io") return [{ ...reach, ...adminSubject(spec.get("subject")) }];
    if (group.endsWith("projectcalico.org")) return [{ ...reach, ...calicoSubject(spec) }];
    const pods = readSelector(spec.get("podSelector"));
    // Any other kind may isolate a direction for which it has no rules, as a NetworkPolicy does.
    return [{ ...(group === "crd.antrea.io" || /^(Egress|FQDN)/.test(kind) ? reach : everywhere), pods }];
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

function adminSubject(subject: Value): Subject {
  const pods = subject.get("pods");
  return {
    namespaces: readSelector(pods.isSet ? pods.get("namespaceSelector") : subject.get("namespaces")),
    pods: readSelector(pods.get("podSelector")),
  };
}

/** Cilium adds labels of its own to those of a pod. Leaving out a requirement on one of them only widens the reach. */
function ciliumSubject(selector: Value): Subject {
  const all = readSelector(selector).requirements.map((each) => ({
    ...each,
    key: each.key.replace(/^(k8s|any):/, ""),
  }));
  const ofNamespace = all.filter(({ key }) => key === "io.kubernetes.pod.namespace");
  return {
    namespaces: selectorOf(ofNamespace.map((each) => ({ ...each, key: nameLabel }))),
    pods: selectorOf(all.filter(({ key }) => !/:|^io\.(cilium|kubernetes)\./.test(key))),
  };
}

function calicoSubject(spec: Value): Subject {
  return { namespaces: calicoSelector(spec.get("namespaceSelector")), pods: calicoSelector(spec.get("selector")) };
}

/** Reads `a == 'b' && c == 'd'`. Any other expression, or one with Calico's own labels, may select everything. */
function calicoSelector(expression: Value): Selector {
  const text = expression.content() ?? "";
  const terms = text.split("&&").map((term) => /^([\w./-]+) *== *["']([\w.-]*)["']$/.exec(term.trim()));
  if (text.includes("projectcalico.org/") || !terms.every((term) => term !== null)) return everything;
  return selectorOf(
    terms.map(([, key = "", value = ""]) => ({ key, operator: "In", values: [value], isIncomplete: false })),
  );
}
