import type { KubernetesObject } from "../kubernetes/objects.ts";
import type { Value } from "../kubernetes/value.ts";

/** Exempts matching objects from policies. `*` matches any text; an omitted field matches everything. */
export interface Exemption {
  readonly namespace?: string;
  readonly kind?: string;
  readonly name?: string;
  /** Only findings about containers of this name. */
  readonly container?: string;
  /** Only findings about containers that run one of these images. */
  readonly images?: readonly string[];
  /** A policy (`network`) or one of its controls (`hostPorts`). */
  readonly control?: string;
  /** Only this value of the control, for example the capability `NET_ADMIN`. */
  readonly value?: string;
  /** The last day on which it applies, as YYYY-MM-DD in UTC. */
  readonly until?: string;
  readonly reason: string;
}

/** The object of a finding. */
export interface Subject extends Pick<
  KubernetesObject,
  "kind" | "namespace" | "name" | "urn" | "namePattern" | "template" | "provider"
> {
  /** The object as written; its annotations may exempt it. */
  readonly value?: Value;
  /** For a finding about a whole cluster: the names of its providers, by URN. */
  readonly cluster?: Readonly<Record<string, string>>;
}

export interface ContainerSubject {
  readonly name: string;
  readonly image?: string | undefined;
}

/** The smallest part of a finding that can be exempted. */
export interface Occurrence {
  readonly container?: ContainerSubject;
  readonly value?: string;
  /** Whether the `value` of an exemption matches another spelling of this value. */
  readonly matchesSpelling?: (pattern: string) => boolean;
  /** What a baseline accepts one by one, such as the containers that inherit a value of the pod. @default itself */
  readonly parts?: readonly Part[];
  /** Whether its value allows no more than another violation of the same object and container. */
  readonly isWithin?: (accepted: Accepted, value: string) => boolean;
  /** The capabilities that the container drops, if the violation gives it all others. */
  readonly dropped?: readonly string[];
  /** Whether the violation gives the container a capability, or any for `ALL`. */
  readonly grants?: (capability: string) => boolean;
}

export interface Part {
  readonly container?: string;
  /** @default that of the occurrence */
  readonly value?: string;
  /** The container mounts the volume read-only. */
  readonly readOnly?: true;
  /** What the pack cannot check, with the markers of secrets. */
  readonly unchecked?: unknown;
}

export interface Accepted {
  readonly control: string;
  readonly value: string;
}
