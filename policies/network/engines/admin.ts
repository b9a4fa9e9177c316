/** Kubernetes' AdminNetworkPolicy, BaselineAdminNetworkPolicy and ClusterNetworkPolicy. */
import { Notes, type Value } from "../../kubernetes/value.ts";
import { directions, type Direction } from "../objects.ts";
import { matchSelectors, mayMatchAnyPod, never, type Matcher } from "./matcher.ts";
import {
  effectsOf,
  isUsed,
  itemsOf,
  mayBeEveryAddress,
  rulesIn,
  type OrderedRule,
  type Reach,
  type Reading,
} from "./reach.ts";

const actions = new Map<string | undefined, OrderedRule["action"]>([
  ["Allow", "allow"],
  ["Accept", "allow"],
  ["Deny", "deny"],
]);

/** As in Antrea, only a rule that denies connections isolates pods. */
export function adminReach(spec: Value, { object }: Reading): readonly Reach[] {
  const subject = spec.get("subject");
  const pods = readPods(subject);
  if (pods === never) subject.reject("has neither namespaces nor pods");
  // A baseline comes after the NetworkPolicies, so it cannot allow what they deny.
  const isBaseline =
    object.kind.startsWith("Baseline") || spec.get("tier").withNotes(new Notes()).content() === "Baseline";
  return directions.map((direction) => {
    const rules = rulesIn(spec, direction).map((rule) => readRule(rule, direction));
    const { isolates, allows } = effectsOf(rules, { deniesRest: false });
    return { direction, pods, isolates, allows: allows && !isBaseline };
  });
}

/** Reads a subject or a peer. */
function readPods(holder: Value): Matcher {
  const [namespaces, pods] = [holder.get("namespaces"), holder.get("pods")];
  if (!namespaces.isSet && !pods.isSet) return never;
  return matchSelectors(pods.isSet ? pods.get("namespaceSelector") : namespaces, pods.get("podSelector"));
}

function readRule(rule: Value, direction: Direction): OrderedRule {
  const action = rule.get("action");
  const mayBeAnyPeer = (peer: Value) =>
    itemsOf(peer.get("networks")).some(mayBeEveryAddress) || mayMatchAnyPod(readPods(peer));
  return {
    action: action.isUnknown ? "unknown" : (actions.get(action.content()) ?? "pass"),
    // Each rule must list its peers.
    isUnconditional: false,
    isBroad:
      !isUsed(rule.get("ports")) &&
      !isUsed(rule.get("protocols")) &&
      itemsOf(rule.get(direction === "ingress" ? "from" : "to")).some(mayBeAnyPeer),
  };
}
