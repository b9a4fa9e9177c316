import type { Endpoint } from "./endpoints.ts";
import type { Lack } from "./engines/reach.ts";
import type { NetworkModel } from "./model.ts";
import { isAddress, isPods, type Direction, type NetworkPolicy, type Rule } from "./objects.ts";
import { allOf, anyOf, not, type Verdict } from "./verdict.ts";

/** Whether some policy isolates pods for a direction, so that they allow only what policies allow. */
export function isolated(model: NetworkModel, pods: Endpoint, direction: Direction): Verdict {
  return anyOf([
    ...pods.policies.map((policy) => policy.isolates[direction]),
    ...pods.possiblePolicies.map((policy) => allOf(["maybe", policy.isolates[direction]])),
    model.hasOtherPolicies(pods, direction, "isolates") ? "maybe" : "no",
  ]);
}

/** Whether pods allow a connection: they are not isolated for its direction, or a rule of their policies matches. */
export function allowed(
  model: NetworkModel,
  pods: Endpoint,
  direction: Direction,
  matches: (rule: Rule, policy: NetworkPolicy) => Verdict,
): Verdict {
  const isOpen = not(isolated(model, pods, direction));
  if (isOpen === "yes") return "yes";
  const by = (policy: NetworkPolicy) => {
    return allOf([policy.isolates[direction], anyOf(policy.rules[direction].map((rule) => matches(rule, policy)))]);
  };
  return anyOf([
    isOpen,
    ...pods.policies.map(by),
    ...pods.possiblePolicies.map((policy) => allOf(["maybe", by(policy)])),
    model.hasOtherPolicies(pods, direction, "allows") ? "maybe" : "no",
  ]);
}

/** What a finding lacks if `allowed` says no. */
export function ruleFor({ namespace }: Pick<Endpoint, "namespace">, direction: Direction): Lack {
  return { namespace, direction, effect: "allows" };
}

/** Whether a rule has peers that are not pods. */
export function includesAddresses({ peers }: Rule): Verdict {
  if (peers === undefined) return "yes";
  return anyOf(peers.map((peer) => (isPods(peer) ? "no" : isAddress(peer) ? "yes" : "maybe")));
}
