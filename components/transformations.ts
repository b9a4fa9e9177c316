/** What Pulumi changes in the layer's objects, and no store's code shows. A takeover adds `Ownership.rules`. */
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "./settings/index.ts";
import type { ClusterApi } from "./cluster/api.ts";
import { applyDomain } from "./kubernetes/dns-domain.ts";
import { keepFieldsOfOthers } from "./kubernetes/fields-of-others.ts";
import { releaseLeftover } from "./kubernetes/former-managers.ts";
import { endHopelessJobs } from "./kubernetes/hopeless-jobs.ts";
import { podMakers } from "./kubernetes/pod-makers.ts";
import { tellPodProblems } from "./kubernetes/pod-problems.ts";
import { applyPodSettings } from "./kubernetes/pod-settings.ts";
import { leaveToAutoscalers, repairs, type ObservedObjects } from "./kubernetes/repairs.ts";
import { awaitRollouts } from "./kubernetes/rollout.ts";

const withHooks =
  (applies: (type: string) => boolean, hooks: pulumi.ResourceHookBinding): pulumi.ResourceTransformation =>
  ({ type, props, opts }) =>
    applies(type) ? { props, opts: pulumi.mergeOptions(opts, { hooks }) } : undefined;

export function transformationsOf(
  settings: Settings,
  api: ClusterApi,
  observed: ObservedObjects,
): pulumi.ResourceTransformation[] {
  const problems = [tellPodProblems(api)];
  return [
    ({ type, props, opts }) => ({ props: applyPodSettings(settings.pods, type, props), opts }),
    ({ type, name, props, opts }) => ({ props: applyDomain(settings.cluster.domain, type, name, props), opts }),
    repairs(observed, api),
    leaveToAutoscalers(observed),
    withHooks((type) => type.startsWith("kubernetes:"), {
      beforeCreate: [releaseLeftover(api)],
      beforeUpdate: [keepFieldsOfOthers(api)],
    }),
    withHooks((type) => podMakers.has(type), { beforeCreate: problems, beforeUpdate: problems }),
    withHooks((type) => type === "kubernetes:batch/v1:Job", { beforeCreate: [endHopelessJobs(api)] }),
    awaitRollouts(api),
  ];
}
