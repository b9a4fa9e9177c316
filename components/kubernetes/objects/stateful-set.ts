import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Endpoint } from "../../contract/endpoint.ts";
import { disruptionBudget, metadataOf } from "./objects.ts";
import { restrictedPod, type PodArgs } from "./pod.ts";
import type { VolumeClaims } from "./volume-claims.ts";

export interface StatefulSetArgs {
  readonly endpoint: Endpoint;
  /** Headless Service that gives the pods their DNS names. */
  readonly serviceName: string;
  readonly replicas: number;
  /** Pods to run; fewer than `replicas` leaves some volumes without a pod. @default replicas */
  readonly running?: number;
  readonly pod: PodArgs;
  readonly volumeClaims: VolumeClaims;
  /** Size of each pod's volume `data`. */
  readonly volumeSize: string;
  /** Seconds a pod must be ready before the rollout continues with the next one. @default 0 */
  readonly minReadySeconds?: number;
  /** Reason to refuse fewer pods. @default fewer pods are allowed */
  readonly scaleDownRefusal?: string;
  /** Reason to refuse several pods after a single one. @default several pods are allowed */
  readonly scaleUpFromOneRefusal?: string;
  /** Further reasons to refuse an update. @default none */
  readonly guards?: readonly pulumi.ResourceHook[];
  /** What the pods need to start, such as the ConfigMaps they mount. */
  readonly dependsOn: readonly pulumi.Resource[];
}

interface Scaled {
  readonly spec?: { readonly replicas?: number };
}

/**
 * @param before inputs of the StatefulSet before the update
 * @param after inputs of the StatefulSet after the update
 * @throws Error if the update removes pods
 */
export function refuseScaleDown(name: string, reason: string, before: Scaled, after: Scaled): void {
  const [now, wanted] = [before.spec?.replicas ?? 0, after.spec?.replicas ?? 0];
  if (wanted < now) {
    throw new Error(`${name} has ${now} pods and cannot be scaled down to ${wanted}: ${reason}`);
  }
}

/** @throws Error if a single pod would become several; parameters as for {@link refuseScaleDown} */
export function refuseScaleUpFromOne(name: string, reason: string, before: Scaled, after: Scaled): void {
  const [now, wanted] = [before.spec?.replicas ?? 0, after.spec?.replicas ?? 0];
  if (now === 1 && wanted > 1) {
    throw new Error(`${name} has 1 pod and cannot be scaled up to ${wanted}: ${reason}`);
  }
}

type ScalingArgs = Pick<StatefulSetArgs, "endpoint" | "volumeClaims" | "scaleDownRefusal" | "scaleUpFromOneRefusal">;

export function scalingGuard(name: string, args: ScalingArgs): pulumi.ResourceHook {
  const { endpoint, volumeClaims, scaleDownRefusal, scaleUpFromOneRefusal } = args;
  return new pulumi.ResourceHook(
    `${name}-refuse-fewer-pods`,
    async ({ oldInputs, newInputs }) => {
      const [before, after] = [oldInputs as Scaled, newInputs as Scaled];
      const pods = Array.from({ length: before.spec?.replicas ?? 0 }, (_, ordinal) => `${name}-${ordinal}`);
      // A scale-up whose pods found no node can be taken back.
      const removesNoData = await volumeClaims.areUnbound(pods.slice(after.spec?.replicas ?? 0), endpoint.namespace);
      if (scaleDownRefusal !== undefined && !removesNoData) refuseScaleDown(name, scaleDownRefusal, before, after);
      if (scaleUpFromOneRefusal !== undefined) refuseScaleUpFromOne(name, scaleUpFromOneRefusal, before, after);
    },
    { onDryRun: true },
  );
}

/** A StatefulSet with one PersistentVolumeClaim per pod. The claims outlive the pods and the StatefulSet. */
export function statefulSet(
  name: string,
  args: StatefulSetArgs,
  opts: pulumi.CustomResourceOptions,
): k8s.apps.v1.StatefulSet {
  const { endpoint, replicas, running = replicas, volumeClaims, volumeSize, minReadySeconds } = args;
  const scales = (args.scaleDownRefusal ?? args.scaleUpFromOneRefusal) !== undefined;
  const guards = [...(args.guards ?? []), ...(scales ? [scalingGuard(name, args)] : [])];
  const { namespace, pods } = endpoint;
  const metadata = metadataOf(name, endpoint);
  const claims = Array.from({ length: replicas }, (_, ordinal) =>
    volumeClaims.claim(`${name}-${ordinal}`, namespace, volumeSize, opts),
  );
  if (replicas > 1) disruptionBudget(metadata, endpoint, opts, { evictsUnready: false });
  return new k8s.apps.v1.StatefulSet(
    name,
    {
      metadata,
      spec: {
        serviceName: args.serviceName,
        replicas: running,
        selector: { matchLabels: pods },
        // With OrderedReady, a pod that cannot start would block the creation of its peers and its fixed replacement.
        podManagementPolicy: "Parallel",
        updateStrategy: { type: "RollingUpdate" },
        ...(minReadySeconds !== undefined && { minReadySeconds }),
        persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Retain" },
        template: restrictedPod(args.pod),
        volumeClaimTemplates: [volumeClaims.template(volumeSize)],
      },
    },
    {
      ...opts,
      // The claims come first: otherwise the controller would create them.
      dependsOn: [...claims, ...args.dependsOn],
      // Immutable. A changed size goes to the claims, which are separate resources.
      ignoreChanges: ["spec.volumeClaimTemplates"],
      ...(guards.length > 0 && { hooks: { beforeUpdate: guards } }),
      customTimeouts: { delete: "10m" },
    },
  );
}

/** The DNS names of a StatefulSet's pods, by ordinal. */
export const podHosts = (name: string, serviceName: string, namespace: string, replicas: number): string[] =>
  Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}.${serviceName}.${namespace}.svc.cluster.local`);
