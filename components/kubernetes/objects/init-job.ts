import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { commonLabels, type Namespace } from "../../contract/names.ts";
import { restrictedJobPod, type JobPodArgs } from "./pod.ts";

export interface InitJobArgs {
  readonly namespace: Namespace;
  /** Must be idempotent. Its checksums must cover everything it reads: a changed checksum reruns the Job. */
  readonly pod: JobPodArgs;
  /** Overall deadline in seconds, retries included. @default 900 */
  readonly deadline?: number;
  /**
   * Attempts after the first. No `podFailurePolicy` may end them sooner: Pulumi's provider goes on waiting for a Job that failed by one.
   * @default 3
   */
  readonly retries?: number;
}

/**
 * A Job with a fixed name that brings a store into the declared state. A changed pod template replaces and reruns it.
 * It has no TTL: a refresh would find the deleted Job missing, and the next `up` would run it again.
 */
export function initJob(name: string, args: InitJobArgs, opts: pulumi.CustomResourceOptions): k8s.batch.v1.Job {
  const { namespace, pod, deadline = 900, retries = 3 } = args;
  return new k8s.batch.v1.Job(
    name,
    {
      metadata: { name, namespace, labels: { ...commonLabels, ...pod.labels } },
      spec: { backoffLimit: retries, activeDeadlineSeconds: deadline, template: restrictedJobPod(pod) },
    },
    {
      ...opts,
      deleteBeforeReplace: true,
      customTimeouts: { create: `${deadline + 60}s`, update: `${deadline + 60}s` },
    },
  );
}
