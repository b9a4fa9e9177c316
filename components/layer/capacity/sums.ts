import { plus, times, total } from "./amounts.ts";
import type { PodAmounts, Workload } from "./workload.ts";

/** Amounts of several pods together. */
export interface Sum extends PodAmounts {
  readonly pods: number;
  readonly storage: number;
}

export const sumOf = ({ pods, pod, storage }: Workload): Sum => ({
  pods,
  requests: times(pods, pod.requests),
  limits: times(pods, pod.limits),
  storage,
});

export const added = (sums: readonly Sum[]): Sum => ({
  pods: sums.reduce((sum, { pods }) => sum + pods, 0),
  requests: total(sums.map(({ requests }) => requests)),
  limits: sums.map(({ limits }) => limits).reduce(plus, { cpu: 0, memory: 0 }),
  storage: sums.reduce((sum, { storage }) => sum + storage, 0),
});
