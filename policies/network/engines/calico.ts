import { Notes, type Value } from "../../kubernetes/value.ts";
import { directions, type Direction } from "../objects.ts";
import { parseCalicoSelector } from "./calico-selector.ts";
import {
  accountName,
  matchAll,
  mayMatchAnyPod,
  namespaceLabel,
  namespaceName,
  never,
  perhaps,
  type Label,
  type Matcher,
} from "./matcher.ts";
import {
  effectsOf,
  isEveryAddress,
  isUsed,
  itemsOf,
  mayBeEveryAddress,
  rulesIn,
  usedFields,
  type OrderedRule,
  type Reach,
  type Reading,
} from "./reach.ts";

/** Calico copies the labels of a pod's namespace and ServiceAccount to the pod, with these prefixes. */
const [ofNamespace, ofAccount] = ["pcns.", "pcsa."];

const prefixes = { selector: "", namespaceSelector: ofNamespace, serviceAccountSelector: ofAccount };

const automaticLabels = new Map<string, Label>([
  ["projectcalico.org/namespace", namespaceName],
  ["projectcalico.org/orchestrator", () => "k8s"],
  ["projectcalico.org/serviceaccount", accountName],
  [`${ofNamespace}projectcalico.org/name`, namespaceName],
  [`${ofAccount}projectcalico.org/name`, accountName],
]);

/** The usual labels of host endpoints. An operator may add labels to its pods, but it would not add these. */
const nodeLabel =
  /^(kubernetes-host|host-endpoint|projectcalico\.org\/created-by|kubernetes\.io\/(hostname|os|arch))$|^(beta|node|node-role)\.kubernetes\.io\//;

/** Calico creates these tiers with the default action `Pass`. */
const passingTiers = ["kube-admin", "kube-baseline"];

/** A policy for nodes has no mark of its own: its selector matches labels of host endpoints, which pods lack. */
export function calicoReach(spec: Value, reading: Reading): readonly Reach[] {
  // These two flags confine a policy to the interfaces of nodes.
  if (spec.get("preDNAT").flag() || spec.get("doNotTrack").flag()) return [];
  const fields = ["selector", "namespaceSelector", "serviceAccountSelector"] as const;
  for (const field of fields)
    if (spec.get(field).content()?.includes("global(")) spec.get(field).reject("global() is allowed only in rules");
  const pods = matchAll(fields.map((field) => readExpression(spec, field, reading)));
  const tier = spec.get("tier").withNotes(new Notes());
  const deniesRest = mayDenyRest(tier, reading);
  // The NetworkPolicies are in the tier `default` too, so a rule that passes there skips them.
  const pass = isUsed(tier) && tier.content() !== "default" ? "pass" : "allow";
  return directionsOf(spec, reading).map((direction) => {
    const rules = rulesIn(spec, direction).flatMap((rule) => readRule(rule, direction, pass, reading));
    return { direction, pods, ...effectsOf(rules, { deniesRest }) };
  });
}

function readExpression(holder: Value, field: keyof typeof prefixes, { references }: Reading): Matcher {
  const labelOf = (name: string): Label => {
    const key = prefixes[field] + name;
    const automatic = automaticLabels.get(key);
    if (automatic !== undefined) return automatic;
    if (nodeLabel.test(key)) return ({ labels }) => labels.entries.get(key);
    if (key.startsWith(ofNamespace)) return namespaceLabel(key.slice(ofNamespace.length));
    return key.startsWith(ofAccount) ? (pods) => references.accountLabel(pods, key.slice(ofAccount.length)) : key;
  };
  const expression = holder.get(field);
  const matcher = parseCalicoSelector(expression.content() ?? "", labelOf);
  if (matcher === undefined) expression.reject("not a valid Calico selector");
  return expression.isUnknown ? perhaps : (matcher ?? never);
}

function mayDenyRest(tier: Value, { references }: Reading): boolean {
  if (passingTiers.includes(tier.content() ?? "")) return false;
  return references.specOf("Tier", undefined, tier, new Notes())?.get("defaultAction").content() !== "Pass";
}

function directionsOf(spec: Value, { object }: Reading): readonly Direction[] {
  const types = rulesIn(spec, "types");
  if (types.length > 0)
    return directions.filter((each) => types.some((type) => type.content(each)?.toLowerCase() === each));
  // Only Calico's API fills in `types`. A policy that is written straight to the CRD without it applies both ways.
  if (object.group.startsWith("crd.")) return directions;
  const [ingress, egress] = [spec.get("ingress"), spec.get("egress")];
  if (egress.isEmpty) return ["ingress"];
  return ingress.isEmpty && !egress.isUnknown ? ["egress"] : directions;
}

function readRule(rule: Value, direction: Direction, pass: "pass" | "allow", reading: Reading): OrderedRule[] {
  const name = rule.get("action");
  const action = name.isUnknown ? "unknown" : name.content() === "Pass" ? pass : name.content()?.toLowerCase();
  // A rule that only logs decides nothing.
  if (action !== "allow" && action !== "deny" && action !== "pass" && action !== "unknown") return [];
  const [source, destination] = [rule.get("source"), rule.get("destination")];
  const [peer, own] = direction === "ingress" ? [source, destination] : [destination, source];
  const conditions = usedFields(rule).filter((key) => !["action", "metadata", "source", "destination"].includes(key));
  const isForAllPorts = conditions.every((key) => key === "ipVersion" || rule.get(key).isUnknown);
  return [
    {
      action,
      isUnconditional:
        action !== "unknown" &&
        conditions.every((key) => key === "ipVersion" && rule.get(key).integer() === 4) &&
        isAnyEnd(peer) &&
        isAnyEnd(own),
      isBroad: isForAllPorts && (own.isUnknown || isAnyEnd(own)) && mayBeAnyPeer(peer, reading),
    },
  ];
}

function isAnyEnd(end: Value): boolean {
  const nets = end.get("nets").items();
  return !end.isUnknown && usedFields(end).every((key) => key === "nets" && nets.some(isEveryAddress));
}

/** Fields such as `notNets` and `notSelector` only leave out some peers. */
function mayBeAnyPeer(peer: Value, reading: Reading): boolean {
  if (["ports", "services", "serviceAccounts", "domains"].some((key) => isUsed(peer.get(key)))) return false;
  const nets = itemsOf(peer.get("nets"));
  if (nets.length > 0 && !nets.some(mayBeEveryAddress)) return false;
  // In a namespaced policy, a selector on its own matches only the pods of that namespace.
  if (!reading.isClusterWide && isUsed(peer.get("selector")) && peer.get("namespaceSelector").isEmpty) return false;
  return mayMatchAnyPod(
    matchAll([readExpression(peer, "selector", reading), readExpression(peer, "namespaceSelector", reading)]),
  );
}
