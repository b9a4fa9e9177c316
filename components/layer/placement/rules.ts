/** Turns the preference of pods for different nodes into a requirement: a preference lasts only until the first drain. */
import type { V1TopologySpreadConstraint as Constraint } from "@kubernetes/client-node";
import type * as pulumi from "@pulumi/pulumi";
import type { NodePool } from "../../settings/index.ts";
import { sameNodes } from "../../settings/node-pools.ts";
import { hostnameLabel, type NodeChoice } from "./nodes.ts";
import type { ReplicatedStore } from "./stores.ts";

/** The rules that a cluster's nodes and volumes allow. */
export interface Placement {
  /** Stores whose pods are limited per node, and how many of them a drain may evict. */
  readonly stores: readonly (ReplicatedStore & { readonly maxUnavailable: number })[];
  /** Pools in which the replicas of a Deployment must be on different nodes. */
  readonly pools: readonly NodePool[];
}

type PodRules = NodeChoice & { readonly topologySpreadConstraints?: readonly Constraint[] };

/** The fields of a StatefulSet, Deployment, PodDisruptionBudget, Pooler, KafkaNodePool or Kafka that placement reads. */
export interface Placed {
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly spec?: {
    readonly replicas?: number;
    readonly instances?: number;
    readonly template?: { readonly spec?: PodRules; readonly pod?: PodRules };
    readonly maxUnavailable?: number;
    readonly kafka?: {
      readonly template?: {
        readonly podDisruptionBudget?: { readonly maxUnavailable: number };
        readonly bootstrapService?: { readonly metadata: { readonly annotations: object } };
      };
    };
  };
}

const podRulesOf = ({ spec }: Placed): PodRules => spec?.template?.pod ?? spec?.template?.spec ?? {};

/** Strimzi's templates have it as an affinity. */
export function nodeSelectorOf(object: Placed): Readonly<Record<string, string>> {
  const { nodeSelector, affinity } = podRulesOf(object);
  const [term] = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  return (
    nodeSelector ??
    Object.fromEntries((term?.matchExpressions ?? []).map(({ key, values = [] }) => [key, values.join()]))
  );
}

/**
 * With fewer nodes than `minDomains`, the scheduler measures the skew from zero, so `maxSkew` is a fixed limit per node. A relative
 * skew would let pods double up while a node is being replaced, and strand those whose volumes cannot reach an emptier node.
 */
const minDomains = 1000;

/** Pods without volumes spread over the nodes that take pods now. Those of an older revision do not count, or a rollout ends uneven. */
const evenly = { nodeTaintsPolicy: "Honor", matchLabelKeys: ["pod-template-hash"] };

/** Whether an object of the cluster has one of these two rules. */
export const hasRule = (object: Placed): boolean =>
  (podRulesOf(object).topologySpreadConstraints ?? []).some(
    (each) => each.minDomains === minDomains || each.nodeTaintsPolicy === evenly.nodeTaintsPolicy,
  );

function requiring(object: Placed, rule: Partial<Constraint>): Placed {
  const pod = podRulesOf(object);
  const given = pod.topologySpreadConstraints ?? [];
  const preferred = given.find(({ topologyKey }) => topologyKey === hostnameLabel);
  if (preferred?.whenUnsatisfiable !== "ScheduleAnyway") return object;
  // In its place: strategic merge patches would mix up two constraints with one topology key.
  const topologySpreadConstraints = given.map((each) =>
    each === preferred ? { ...each, whenUnsatisfiable: "DoNotSchedule", ...rule } : each,
  );
  // Below a limit of several pods, an emptier node is still better.
  const podAffinityTerm = { topologyKey: hostnameLabel, labelSelector: preferred.labelSelector };
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm }] };
  const apart = (rule.maxSkew ?? 1) > 1 && { affinity: { ...pod.affinity, podAntiAffinity } };
  const { template } = object.spec ?? {};
  const changed = { [template?.pod ? "pod" : "spec"]: { ...pod, ...apart, topologySpreadConstraints } };
  return { ...object, spec: { ...object.spec, template: { ...template, ...changed } } };
}

function evicting(object: Placed, maxUnavailable: number): Placed {
  const { kafka } = object.spec ?? {};
  if (!kafka) return { ...object, spec: { ...object.spec, maxUnavailable } };
  // An update waits only for `Kafka`, which must therefore change with the limits of its pools.
  const annotations = {
    ...kafka.template?.bootstrapService?.metadata.annotations,
    "bana.data/limited-per-node": "true",
  };
  const changed = { podDisruptionBudget: { maxUnavailable }, bootstrapService: { metadata: { annotations } } };
  return { ...object, spec: { ...object.spec, kafka: { ...kafka, template: { ...kafka.template, ...changed } } } };
}

/** The inputs of a resource of this Pulumi type, with the rules that apply to it. */
export function applyPlacement({ stores, pools }: Placement, type: string, object: Placed): Placed {
  const kind = type.split(":").at(-1);
  if (kind === "Deployment" || kind === "Pooler") {
    const nodeSelector = nodeSelectorOf(object);
    const isReplicated = (object.spec?.replicas ?? object.spec?.instances ?? 1) > 1;
    const own = pools.filter((pool) => sameNodes(pool.nodeSelector, nodeSelector));
    // Otherwise both operators would stay on a pool's first node, however it grows.
    const growing = own.some(({ elastic }) => elastic) && { minDomains: 2 };
    return isReplicated && own.length > 0 ? requiring(object, { ...evenly, ...growing }) : object;
  }
  const isThis = (each: { readonly kind: string; readonly name: string }) =>
    each.kind === kind && each.name === object.metadata?.name;
  const servers = stores.flatMap((store) => store.servers).find(isThis);
  if (servers) return requiring(object, { maxSkew: servers.perNode, minDomains });
  const store = stores.find(({ budget }) => isThis(budget));
  return store ? evicting(object, store.maxUnavailable) : object;
}

export const placementRules =
  (placement: Placement | undefined): pulumi.ResourceTransformation =>
  ({ type, props, opts }) =>
    placement && { props: applyPlacement(placement, type, props), opts };
