/** Rules by their content. Unlike a path, this text stays when rules are reordered, and changes when one allows more. */
import { isAddress, isPods, type Peer } from "./objects.ts";
import { showPort } from "./ports.ts";
import type { AppliedRule } from "./rule.ts";
import { selectsAll, showSelector } from "./selector.ts";

export function showPeer(peer: Peer): string {
  if (isAddress(peer)) return [peer.cidr.text, ...peer.except.map(({ text }) => text).sort()].join(" except ");
  if (!isPods(peer)) return "unknown";
  const { pods, namespaces } = peer;
  const which = pods === undefined ? "all pods" : showSelector(pods);
  if (namespaces === undefined) return which;
  return `${which} in ${selectsAll(namespaces) ? "all namespaces" : `namespaces ${showSelector(namespaces)}`}`;
}

export function showRule({ policy, direction, rule }: AppliedRule): string {
  const peers = rule.peers?.map(showPeer).sort().join(" or ") ?? "everyone";
  const ports = rule.ports?.map(showPort).sort().join(", ") ?? "every port";
  return `${showSelector(policy.podSelector)} ${direction === "ingress" ? "from" : "to"} ${peers} on ${ports}`;
}
