import type * as k8s from "@pulumi/kubernetes";
import type { Settings } from "../../settings/index.ts";
import type { ForeignPods } from "../../contract/endpoint.ts";
import type { Namespace } from "../../contract/names.ts";
import { isOurs, namespaceOf, type Flow, type Foreign, type Ours } from "./flow.ts";

type Selector = k8s.types.input.meta.v1.LabelSelector;
type Spec = k8s.types.input.networking.v1.NetworkPolicySpec;
type Peer = k8s.types.input.networking.v1.NetworkPolicyPeer;
type Port = k8s.types.input.networking.v1.NetworkPolicyPort;

/** Label with the name of a pod's application. */
const applicationLabel = "app.kubernetes.io/name";

type Dns = Settings["cluster"]["dns"];

/** A NetworkPolicy before it becomes a resource. */
export interface Policy {
  readonly name: string;
  readonly namespace: string;
  readonly spec: Spec;
}

interface Rule {
  readonly peers: readonly Peer[];
  readonly ports: readonly Port[];
}

/** The pods that a policy selects. */
interface Pods {
  readonly namespace: string;
  readonly selector: Selector;
}

interface Draft extends Pods {
  readonly name: string;
  readonly ingress: Rule[];
  readonly egress: Rule[];
}

function selectorOf(end: Ours | ForeignPods): Selector {
  if ("applications" in end)
    return { matchExpressions: [{ key: applicationLabel, operator: "In", values: [...end.applications] }] };
  return Object.keys(end.pods).length === 0 ? {} : { matchLabels: end.pods };
}

const podsOf = (end: Ours | ForeignPods): Pods => ({
  namespace: namespaceOf(end),
  selector: selectorOf(end),
});

const inNamespace = (namespace: string) => ({ matchLabels: { "kubernetes.io/metadata.name": namespace } });

function peers(end: Ours | Foreign): Peer[] {
  if ("cidrs" in end) {
    return end.cidrs.map((cidr) => ({ ipBlock: { cidr, ...(end.except.length > 0 && { except: [...end.except] }) } }));
  }
  const { namespace, selector } = podsOf(end);
  return [
    {
      namespaceSelector: inNamespace(namespace),
      ...(Object.keys(selector).length > 0 && { podSelector: selector }),
    },
  ];
}

const tcp = (ports: readonly number[]): Port[] => ports.map((port) => ({ protocol: "TCP", port }));

const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

function specOf(draft: Draft): Spec {
  return {
    podSelector: draft.selector,
    policyTypes: [...(draft.ingress.length > 0 ? ["Ingress"] : []), ...(draft.egress.length > 0 ? ["Egress"] : [])],
    ...(draft.ingress.length > 0 && {
      ingress: draft.ingress.map(({ peers, ports }) => ({ from: [...peers], ports: [...ports] })),
    }),
    ...(draft.egress.length > 0 && {
      egress: draft.egress.map(({ peers, ports }) => ({ to: [...peers], ports: [...ports] })),
    }),
  };
}

/**
 * The policies for these flows: for each flow, an egress rule if the client is in our namespaces, and an ingress rule
 * if the server is.
 *
 * @throws Error if a server has no port, or if one policy would have to select two different sets of pods
 */
export function policiesFor(flows: readonly Flow[]): Policy[] {
  const drafts = new Map<string, Draft>();
  const add = (name: string, { namespace, selector }: Pods, direction: "ingress" | "egress", rule: Rule) => {
    const key = `${namespace}/${name}`;
    const draft = drafts.get(key) ?? { name, namespace, selector, ingress: [], egress: [] };
    if (!same(draft.selector, selector)) {
      throw new Error(
        `NetworkPolicy ${key} would select both ${JSON.stringify(draft.selector)} and ${JSON.stringify(selector)}: ` +
          "use another policy name in one of the flows",
      );
    }
    if (!draft[direction].some((known) => same(known, rule))) draft[direction].push(rule);
    drafts.set(key, draft);
  };
  for (const flow of flows) {
    const ports = tcp(Object.values(flow.to.ports));
    if (ports.length === 0) throw new Error(`the server has no port in the flow: ${flow.reason}`);
    if ("egress" in flow) add(flow.egress, podsOf(flow.from), "egress", { peers: peers(flow.to), ports });
    if ("ingress" in flow) add(flow.ingress, podsOf(flow.to), "ingress", { peers: peers(flow.from), ports });
  }
  return [...drafts.values()].map((draft) => ({ name: draft.name, namespace: draft.namespace, spec: specOf(draft) }));
}

const dnsPorts = (ports: readonly number[]): Port[] =>
  ports.flatMap((port) => ["UDP", "TCP"].map((protocol) => ({ protocol, port })));

const dnsSpec = (podSelector: Selector, resolver: Dns): Spec => ({
  podSelector,
  policyTypes: ["Egress"],
  egress: [
    { to: [{ namespaceSelector: inNamespace(resolver.namespace) }], ports: dnsPorts(resolver.ports) },
    ...(resolver.cidrs.length > 0
      ? [{ to: resolver.cidrs.map((cidr) => ({ ipBlock: { cidr } })), ports: dnsPorts([53]) }]
      : []),
  ],
});

/** The policies of each of these namespaces: deny all traffic, except egress to the cluster's DNS. */
export const basePolicies = (namespaces: readonly Namespace[], resolver: Dns): Policy[] =>
  namespaces.flatMap((namespace) => [
    { name: "default-deny-all", namespace, spec: { podSelector: {}, policyTypes: ["Ingress", "Egress"] } },
    { name: "allow-dns", namespace, spec: dnsSpec({}, resolver) },
  ]);

/** Pods of others that get an egress policy must also resolve the names of the stores. */
export const foreignDnsPolicies = (flows: readonly Flow[], resolver: Dns): Policy[] => {
  const policies = flows.flatMap((flow) => {
    if (!("egress" in flow) || isOurs(flow.from)) return [];
    const { namespace, selector } = podsOf(flow.from);
    return [{ name: `${flow.egress}.dns`, namespace, spec: dnsSpec(selector, resolver) }];
  });
  return [...new Map(policies.map((policy) => [policy.name, policy])).values()];
};
