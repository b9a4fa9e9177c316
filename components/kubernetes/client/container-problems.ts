/**
 * Containers that the kubelet cannot start: above all, images that cannot be pulled; and pods that cannot be created. Pulumi
 * reports them only when its time limit for the rollout is over.
 */
import type { V1ContainerStatus, V1ObjectMeta, V1Pod } from "@kubernetes/client-node";
import type { Sent } from "./api.ts";
import type { RefusedPods } from "./refused-pods.ts";

export interface PodStatus extends Sent<V1Pod> {
  readonly metadata: Sent<V1ObjectMeta> & { readonly namespace: string; readonly name: string };
}

export interface ContainerProblem {
  /** "nx-broker/nx-redis-2" */
  readonly pod: string;
  readonly container: string;
  readonly image: string;
  /** The kubelet's reason, such as "ErrImagePull". */
  readonly reason: string;
  readonly message: string;
}

const imageReasons: readonly string[] = ["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"];
const reasons: readonly string[] = [...imageReasons, "CreateContainerConfigError"];

/** The kubelet has not read a new Secret or ConfigMap yet, and will do so by itself. */
const PASSING = /failed to sync \w+ cache/;

/** A server may end once or twice because another one starts later. */
const RESTARTS = 3;

const containersOf = ({ status }: PodStatus) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** The containers that cannot start, and why. */
export function containerProblems(pods: readonly PodStatus[]): ContainerProblem[] {
  return pods
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .flatMap((each) => {
      const { metadata } = each;
      return containersOf(each).flatMap(({ name = "", image = "", state }) => {
        const { reason = "", message = "" } = state?.waiting ?? {};
        if (!reasons.includes(reason) || PASSING.test(message)) return [];
        const pod = `${metadata.namespace}/${metadata.name}`;
        return [{ pod, container: name, image, reason, message: withoutProtocol(message) }];
      });
    });
}

/** The last line that each failed container of a pod has written: "init-primary exited with 1: ERROR: ...". */
export const exitReasons = (pod: PodStatus): string[] => containersOf(pod).flatMap((each) => exitOf(each) ?? []);

/** The message is the end of the log, because of `terminationMessagePolicy: FallbackToLogsOnError`. */
function exitOf({ name = "", state, lastState }: Sent<V1ContainerStatus>): string | undefined {
  const { exitCode = 0, message = "" } = state?.terminated ?? lastState?.terminated ?? {};
  const line = message.trim().split("\n").at(-1) ?? "";
  return exitCode === 0 || line === "" ? undefined : `${name} exited with ${exitCode}: ${line}`;
}

export interface Crash {
  readonly pod: string;
  readonly container: string;
  readonly exit: string;
}

/** The containers in CrashLoopBackOff, each with its last line of log. */
export function crashes(pods: readonly PodStatus[]): Crash[] {
  return pods.flatMap((each) =>
    containersOf(each).flatMap((status) => {
      const { name: container = "", restartCount = 0, state, lastState } = status;
      if (restartCount < RESTARTS || (state?.waiting?.reason !== "CrashLoopBackOff" && !state?.terminated?.exitCode))
        return [];
      const { exitCode = 0, reason = "" } = state.terminated ?? lastState?.terminated ?? {};
      const words = reason === "OOMKilled" ? undefined : exitOf(status);
      const exit = words ?? `${container} exited with ${exitCode}: ${reason}`;
      return [{ pod: `${each.metadata.namespace}/${each.metadata.name}`, container, exit }];
    }),
  );
}

export type PodProblem = ContainerProblem | Crash | RefusedPods;

/** Whether another image can solve the problem. */
export const isImageProblem = (problem: PodProblem): problem is ContainerProblem =>
  "reason" in problem && imageReasons.includes(problem.reason);

/** "pod nx-broker/nx-redis-2 cannot start: image redis:8 (container redis): ErrImagePull: ... not found" */
export function podProblemLine(problem: PodProblem): string {
  if ("controller" in problem) return `${problem.controller} cannot create its pods: ${problem.message}`;
  if ("exit" in problem) return `pod ${problem.pod} is in CrashLoopBackOff: ${problem.exit}`;
  const { pod, container, image, reason, message } = problem;
  const cause = [reason, message].filter((text) => text !== "").join(": ");
  return `pod ${pod} cannot start: image ${image} (container ${container}): ${cause}`;
}

/** The runtime's error without the marks of the protocol that carried it. */
function withoutProtocol(message: string): string {
  return message.replaceAll(/rpc error: code = \w+ desc = /g, "").trim();
}
