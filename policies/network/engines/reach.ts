import type { KubernetesObject } from "../../kubernetes/objects.ts";
import { Notes, type Value } from "../../kubernetes/value.ts";
import type { Namespace } from "../endpoints.ts";
import type { Direction } from "../objects.ts";
import type { Matcher } from "./matcher.ts";
import type { References } from "./references.ts";

/** What a policy may do to the pods that it selects, in one direction. */
export interface Effects {
  /** It may deny the connections that no rule allows. */
  readonly isolates: boolean;
  /** It may allow connections that the NetworkPolicies deny. */
  readonly allows: boolean;
}

/** What a finding misses in a namespace, and what another engine's policy could supply. */
export interface Lack {
  readonly namespace: Namespace;
  readonly direction: Direction;
  readonly effect: keyof Effects;
}

/** Stands in for a selector that the pack cannot read. */
export interface Unreadable {
  readonly problem: string;
}

export interface Reach extends Effects {
  readonly direction: Direction;
  readonly pods: Matcher | Unreadable;
}

/** The policy that is being read. */
export interface Reading {
  readonly object: KubernetesObject;
  readonly isClusterWide: boolean;
  readonly references: References;
  /** Collects the unknown and invalid parts of its selectors, and of the groups that they name. */
  readonly notes: Notes;
}

/** A rule of an engine in which the first rule that matches a connection decides. */
export interface OrderedRule {
  /** A rule that passes leaves the connection to other policies. */
  readonly action: "allow" | "deny" | "pass" | "unknown";
  /** It certainly matches every connection, so the rules after it have no effect. */
  readonly isUnconditional: boolean;
  /** It may match all ports of peers that it does not name. Denying single ports or peers isolates nothing. */
  readonly isBroad: boolean;
}

export function effectsOf(rules: readonly OrderedRule[], { deniesRest }: { readonly deniesRest: boolean }): Effects {
  const last = rules.findIndex(({ isUnconditional }) => isUnconditional);
  const reached = last < 0 ? rules : rules.slice(0, last + 1);
  return {
    isolates:
      (deniesRest && last < 0) ||
      reached.some(({ action, isBroad }) => isBroad && ["deny", "unknown"].includes(action)),
    allows: reached.some(({ action }) => ["allow", "unknown"].includes(action)),
  };
}

/** The rules in a field. One unknown rule stands for an unknown list. Only selectors are reported, so nothing is noted. */
export function rulesIn(spec: Value, field: string): readonly Value[] {
  return itemsOf(spec.get(field).withNotes(new Notes()));
}

export function itemsOf(list: Value): readonly Value[] {
  return list.isUnknown ? [list] : list.items();
}

/** The fields that have content, which may be unknown. */
export function usedFields(holder: Value): readonly string[] {
  return holder.fields().flatMap(([key, field]) => (field.isEmpty ? [] : key));
}

/** Whether a field certainly has content. */
export function isUsed(field: Value): boolean {
  return !field.isEmpty && !field.isUnknown;
}

export function isEveryAddress(cidr: Value): boolean {
  return cidr.content()?.endsWith("/0") ?? false;
}

export function mayBeEveryAddress(cidr: Value): boolean {
  return cidr.isUnknown || isEveryAddress(cidr);
}
