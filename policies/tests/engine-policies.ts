/** Policies of other network engines, and what they excuse. */
import type { Resource } from "../kubernetes/objects.ts";
import { records } from "./adopting.ts";
import { just } from "./checking.ts";
import { findings, ids, namespace, stackWithout, workload } from "./network-support.ts";
import { resource, type Json } from "./support.ts";

export function custom(type: string, spec: unknown, name = "other", at?: string): Resource {
  return resource(`kubernetes:${type}`, { metadata: { name, namespace: at }, spec }, `${at ?? ""}-${name}`);
}

/** Makes namespaced policies if it is given a namespace, and cluster-wide ones otherwise. */
const policiesOf = (api: string, clusterWide: string, namespaced: string) => (spec: unknown, at?: string) =>
  custom(`${api}:${at === undefined ? clusterWide : namespaced}`, spec, "other", at);

export const calico = policiesOf("projectcalico.org/v3", "GlobalNetworkPolicy", "NetworkPolicy");
export const cilium = policiesOf("cilium.io/v2", "CiliumClusterwideNetworkPolicy", "CiliumNetworkPolicy");
export const antrea = policiesOf("crd.antrea.io/v1beta1", "ClusterNetworkPolicy", "NetworkPolicy");
export const admin = (spec: unknown) => custom("policy.networking.k8s.io/v1alpha1:AdminNetworkPolicy", spec);

export function antreaGroup(name: string, spec: unknown, at?: string): Resource {
  return custom(`crd.antrea.io/v1beta1:${at === undefined ? "ClusterGroup" : "Group"}`, spec, name, at);
}

const bothWays = (rules: readonly Json[]) => ({ ingress: rules, egress: rules });
const adminRules = (peers: string) => [
  { action: "Allow", [peers]: [{ namespaces: { matchLabels: { team: "a" } } }] },
  { action: "Deny", [peers]: [{ namespaces: {} }] },
];

/** Specs that isolate all pods and allow some connections, by a part of their API group. */
export const specsForAllPods = {
  cilium: { endpointSelector: {}, ...bothWays([{ toPorts: [{ ports: [{ port: "53" }] }] }]) },
  calico: { selector: "all()", ...bothWays([{ action: "Allow", protocol: "UDP" }]) },
  antrea: {
    appliedTo: [{ podSelector: {} }],
    ...bothWays([{ action: "Allow", ports: [{ port: 53 }] }, { action: "Drop" }]),
  },
  "policy.networking.k8s.io": { subject: { namespaces: {} }, ingress: adminRules("from"), egress: adminRules("to") },
};

/** A namespace without policies. Its workload `web` uses the account `default`, and `db` has an account of its own. */
export const openShop = [
  namespace("shop", { team: "sales" }),
  workload("shop", "web", { labels: { app: "web", tier: "front-end" } }),
  workload("shop", "db", { spec: { serviceAccountName: "db" } }),
  resource("kubernetes:core/v1:ServiceAccount", {
    metadata: { namespace: "shop", name: "db", labels: { role: "data" } },
  }),
];

export function networkFindings(stack: readonly Resource[]) {
  return records(stack, just("network")).flatMap((each) => (each.type === "finding" ? each : []));
}

/** Which of the namespace `shop` and its two workloads are no longer reported as open in a direction. */
export function excused(added: readonly Resource[], direction = "ingress"): string {
  const open = networkFindings([...openShop, ...added])
    .filter(({ level }) => level === "mandatory")
    .flatMap(({ entries }) => entries.filter(({ value }) => value === direction).map(({ name }) => name));
  return ["shop", "web", "db"].filter((name) => !open.includes(name)).join(" ");
}

export const [nothing, everything] = ["", "shop web db"];

/** The directions in which a policy for all pods counts as their isolation. */
export function isolatedDirections(...added: readonly Resource[]): readonly string[] {
  return ["ingress", "egress"].filter((direction) => excused(added, direction) !== nothing);
}

/** Whether a policy counts as the missing ingress rule of the pods `db` in the namespace `back`. */
export function opensIngress(...added: readonly Resource[]): boolean {
  return !ids(findings([...stackWithout("back-from-web"), ...added])).includes("counterpart");
}
