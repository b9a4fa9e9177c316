import type { Exemption } from "../../crossguard/exemption.ts";
import { isClusterScoped } from "../../kubernetes/objects.ts";
import type { NetworkModel } from "../model.ts";
import type { NetworkFinding } from "../rule.ts";

const maxCauses = 3;

/** Explains why the policies of other engines do not excuse a finding. */
export function adviceOnOtherEngines(model: NetworkModel, control: string, finding: NetworkFinding): readonly string[] {
  return [...adviceOnReadable(model, control, finding), ...adviceOnUnreadable(model, control, finding)];
}

/** Whoever wrote such a policy probably expects it to isolate the pods. */
function adviceOnReadable(model: NetworkModel, control: string, { lacks = [] }: NetworkFinding): readonly string[] {
  const missing = lacks.filter(({ effect }) => effect === "isolates");
  const [first] = missing;
  if (first === undefined) return [];
  const open = missing.map(({ direction }) => direction);
  const pods = control === "default-deny" ? "every new pod of the namespace" : "these pods";
  return model
    .otherPoliciesIn(first.namespace)
    .slice(0, maxCauses)
    .filter(({ reach }) => reach.every((each) => typeof each.pods === "function"))
    .map(({ title, reach }) =>
      reach.some(({ direction, isolates }) => isolates && open.includes(direction))
        ? `${title} does not count, because it does not select ${pods}.`
        : `${title} does not count, because it does not isolate pods for ${open.join(" or ")}.`,
    );
}

/** Names the policies that might have excused a finding if the pack could read them, and the exemption to add. */
function adviceOnUnreadable(model: NetworkModel, control: string, finding: NetworkFinding): readonly string[] {
  const { subject, lacks = [], values = [] } = finding;
  const unreadable = lacks.flatMap((lack) =>
    model.unreadablePolicies(lack).map((each) => ({ ...each, direction: lack.direction })),
  );
  const [first] = unreadable;
  if (first === undefined) return [];
  const isOneWay = unreadable.every(({ direction }) => direction === first.direction);
  const exemption: Exemption = {
    namespace: isClusterScoped(subject.kind) ? undefined : subject.namespace,
    kind: subject.kind,
    name: subject.namePattern ?? subject.name,
    control,
    value: isOneWay && values.includes(first.direction) ? first.direction : undefined,
    reason: `covered by ${first.title}`,
  };
  const causes = unreadable.map(
    ({ title, problem }) => `${title} does not count, because the pack cannot tell which pods it selects (${problem}).`,
  );
  return [
    ...[...new Set(causes)].slice(0, maxCauses),
    `If such a policy covers these pods, add this to "list" of the policy "exemptions": ${JSON.stringify(exemption)}`,
  ];
}
