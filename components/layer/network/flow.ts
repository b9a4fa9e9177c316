import type { Endpoint, ForeignPods } from "../../contract/endpoint.ts";
import type { Namespace } from "../../contract/names.ts";

type Ports = Readonly<Record<string, number>>;

/** Pods in one of our namespaces that are not part of this program. They are only clients. */
export interface Applications {
  readonly namespace: Namespace;
  /** Values of the label `app.kubernetes.io/name`. */
  readonly applications: readonly string[];
}

/** Address ranges, such as the API server or the internet. */
export interface Addresses {
  /** Name in docs/network.md. */
  readonly title: string;
  /** In CIDR notation. */
  readonly cidrs: readonly string[];
  readonly except: readonly string[];
  readonly ports: Ports;
}

export type Ours = Endpoint | Applications;
export type Foreign = ForeignPods | Addresses;

interface Reason {
  /** Why the connection is needed, in one sentence; docs/network.md prints it. */
  readonly reason: string;
}

/** An allowed connection between pods: an egress policy at the client, an ingress policy at the server. */
interface InternalFlow extends Reason {
  /** Pods of others only if their owner has asked for the policy. */
  readonly from: Ours | ForeignPods;
  readonly to: Endpoint;
  /** Name of the policy in the client's namespace. */
  readonly egress: string;
  /** Name of the policy in the server's namespace. */
  readonly ingress: string;
  /** A store's own pods keep the ports in clear text: during a step to or from `required`, some of them use those. */
  readonly amongPeers?: true;
}

interface OutgoingFlow extends Reason {
  readonly from: Ours;
  readonly to: Foreign;
  /** Name of the policy in the client's namespace. */
  readonly egress: string;
}

interface IncomingFlow extends Reason {
  readonly from: Foreign;
  readonly to: Endpoint;
  /** Name of the policy in the server's namespace. */
  readonly ingress: string;
}

/** An allowed connection, and its policies in our namespaces. */
export type Flow = InternalFlow | OutgoingFlow | IncomingFlow;

export const isOurs = (end: Ours | Foreign): end is Ours => "namespace" in end;

export const namespaceOf = (end: Ours | ForeignPods): string => (isOurs(end) ? end.namespace : end.foreignNamespace);
