import type { KubernetesObject } from "../kubernetes/objects.ts";
import type { Protocol } from "./ports.ts";
import type { Selector } from "./selector.ts";
import type { Verdict } from "./verdict.ts";

export interface ServicePort {
  readonly path: string;
  readonly name: string | undefined;
  readonly port: number;
  readonly target: number | string;
  readonly protocol: Protocol;
}

export interface Service {
  readonly object: KubernetesObject;
  /** Whether it accepts connections from outside the cluster. */
  readonly isExposed: Verdict;
  /** Undefined if it selects no pods. */
  readonly selector: Selector | undefined;
  readonly ports: readonly ServicePort[];
  /** Some ports are unknown. */
  readonly isIncomplete: boolean;
}
