import { expect, test } from "@jest/globals";
import { podMakers } from "../../../components/kubernetes/objects/pod-makers.ts";
import { planOf } from "../../support/golden/plan.ts";
import type { Plan, Planned } from "../../support/golden/plan.ts";

const idOf = ({ type, name }: Planned) => `${type} ${name}`;

/** The resources that do not come after what they need, by any chain of dependencies and parents. */
export function unordered(
  { resources, dependencies, parents }: Plan,
  needs: (later: Planned, first: Planned) => boolean,
): string[] {
  const pairs = resources.flatMap((later) => {
    const before = new Set([idOf(later)]);
    for (const id of before)
      for (const next of [parents.get(id) ?? id, ...(dependencies.get(id) ?? [])]) before.add(next);
    return resources
      .filter((first) => needs(later, first))
      .map((first) => ({ later, first, holds: before.has(idOf(first)) }));
  });
  if (pairs.length === 0) throw new Error("no resource needs another");
  return pairs
    .filter(({ holds }) => !holds)
    .map(({ later, first }) => `${idOf(later)} does not wait for ${idOf(first)}`);
}

/** Whether it is a policy that lets backups reach the object store. */
export const leadsToStore = ({ type, name }: Planned): boolean =>
  type.endsWith(":NetworkPolicy") && /(?<!store-check)-to-object-store$/.test(name);

const rules: Readonly<Record<string, (later: Planned, first: Planned) => boolean>> = {
  "objects after their namespace": ({ inputs }, { type, name }) =>
    type.endsWith(":Namespace") && name === (inputs["metadata"] as { namespace?: string } | undefined)?.namespace,
  "pods after the network policies": (later, first) =>
    podMakers.has(later.type) && first.type.endsWith(":NetworkPolicy") && !leadsToStore(first),
  "a store after the marker that refuses another implementation": (later, first) =>
    first.name === `${later.component}-implementation`,
};

export function describeOrder(stack: string): void {
  test.each(Object.entries(rules))("creates %s", async (_, needs) => {
    expect(unordered(await planOf(stack), needs)).toEqual([]);
  });
}
