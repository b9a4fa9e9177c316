import type { PackPolicy } from "../crossguard/policy.ts";
import type { SharedExemptions } from "../crossguard/shared-exemptions.ts";
import type { Reporter } from "../crossguard/report.ts";
import { schemaOf } from "../crossguard/settings.ts";
import { stackPolicy } from "../crossguard/stack-policy.ts";
import { hiddenIn, hidingPlacesOf, ofKind } from "../kubernetes/hiding-places.ts";
import { title, type KubernetesObject } from "../kubernetes/objects.ts";
import { podTemplateOf } from "../kubernetes/pods.ts";
import { Labels } from "../network/labels.ts";
import { applyPatches } from "../network/patches.ts";
import { anything, decide, readSelector, type Selector } from "../network/selector.ts";
import { checkDrains } from "./blocked-drain.ts";
import { isReplicated, Replicas, scalingKinds, type Minimum } from "./replicas.ts";

/** Without a budget, draining nodes may evict all replicas at the same time. */
export function podDisruptionBudget(shared: SharedExemptions): PackPolicy {
  return stackPolicy(
    {
      name: "pod-disruption-budget",
      description: "Workloads with several replicas keep some of them while nodes are drained.",
      severity: "low",
      configSchema: schemaOf({}, { controls: ["autoscaled", "blocked-drain"] }),
      validate: (objects, reporter, resources) => {
        const replicas = new Replicas(resources);
        const budgets = applyPatches(objects.filter(({ kind }) => kind === "PodDisruptionBudget")).map(readBudget);
        const hidden = hidingPlacesOf(resources, ofKind("PodDisruptionBudget"));
        for (const object of objects) {
          if (!isReplicated(object)) continue;
          const candidates = budgets.filter(({ namespace }) => {
            return namespace === undefined || object.namespace === undefined || namespace === object.namespace;
          });
          validate(object, replicas.minimumOf(object), candidates, hiddenIn(hidden, object.namespace), reporter);
        }
        checkDrains(objects, replicas, hidingPlacesOf(resources, ofKind(...scalingKinds)), reporter);
      },
    },
    shared,
  );
}

function validate(
  object: KubernetesObject,
  minimum: Minimum,
  candidates: readonly Budget[],
  hidden: readonly string[],
  reporter: Reporter,
): void {
  const replicas = object.value.get("spec", "replicas");
  const count = replicas.integer() ?? 1;
  const labels = podTemplateOf(object)?.metadata.get("labels");
  const declaresOne = count < 2 && !replicas.isUnknown;
  if (labels === undefined || (declaresOne && minimum.count !== undefined && minimum.count < 2)) return;
  const known = Labels.read(labels);
  const selects = ({ selector }: Budget) => (selector === undefined ? "no" : decide(selector, known));
  const fitting = candidates.filter((budget) => selects(budget) !== "no");
  if (object.namespace !== undefined && fitting.some((budget) => budget.isCertain && selects(budget) === "yes")) return;
  const unknowns = [
    ...(replicas.isUnknown ? [replicas.path] : []),
    ...(declaresOne && minimum.count === undefined ? [`the minimum of ${minimum.autoscaler}`] : []),
    ...(labels.hasUnknown && fitting.length > 0 ? [labels.path] : []),
    ...fitting.filter(({ isCertain }) => !isCertain).map((budget) => budget.title),
    ...(object.namespace === undefined && fitting.length > 0 ? ["metadata.namespace"] : []),
    ...hidden,
  ];
  if (unknowns.length > 0) {
    const message = `${title(object)} may have several replicas without a PodDisruptionBudget. It depends on:`;
    reporter.reportUndetermined(object, message, unknowns, declaresOne ? "advisory" : undefined);
    return;
  }
  const several = declaresOne ? `at least ${minimum.count} replicas (${minimum.autoscaler})` : `${count} replicas`;
  reporter.report(object, {
    ...(declaresOne && { control: "autoscaled", level: "advisory" }),
    message: `${title(object)} has ${several}, but no PodDisruptionBudget of its namespace selects its pods.`,
    why: "Draining nodes may evict all replicas at the same time.",
    fix: "add a PodDisruptionBudget that selects them, for example with maxUnavailable: 1",
  });
}

interface Budget {
  readonly title: string;
  readonly namespace: string | undefined;
  /** Undefined if it selects nothing. */
  readonly selector: Selector | undefined;
  /** Its namespace and selector are fully known. */
  readonly isCertain: boolean;
}

function readBudget(object: KubernetesObject): Budget {
  const { namespace, value, partial } = object;
  const selector = value.get("spec", "selector");
  const read = selector.isSet ? readSelector(selector) : partial ? anything : undefined;
  const isCertain = !partial && namespace !== undefined && !selector.hasUnknown;
  return { title: title(object), namespace, selector: read, isCertain };
}
