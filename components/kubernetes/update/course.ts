/**
 * The course of an update: check, apply, wait, repair. These steps apply to the objects of every store, after the checks of the whole
 * layer (`preflight/`, `ownership/`) have passed. docs/architecture.md has a diagram, and the hooks that single stores add.
 */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "../client/api.ts";
import { log } from "../../contract/messages.ts";
import { applyDomain } from "../objects/dns-domain.ts";
import { podMakers } from "../objects/pod-makers.ts";
import { applyPodSettings } from "../objects/pod-settings.ts";
import type { Settings } from "../../settings/index.ts";
import { keepFieldsOfOthers } from "./fields-of-others.ts";
import { releaseLeftover } from "./former-managers.ts";
import { failBlockedJobs } from "./jobs.ts";
import { refuseUnsafeRestarts } from "./lost-pods.ts";
import { warnOfPodProblems } from "./pod-problems.ts";
import { leaveToAutoscalers, repairs, type ObservedObjects } from "./repairs.ts";
import { awaitRollouts } from "./rollout.ts";

type Steps = pulumi.ResourceTransformation[];

interface Circumstances {
  /** Whether the servers work again only after a restart, which a lost pod must not prevent. */
  readonly mustRestart?: boolean;
  /** What the user must know if an object fails. */
  readonly advice?: string;
}

export function courseOfUpdate(
  settings: Settings,
  api: ClusterApi,
  observed: ObservedObjects,
  { mustRestart = false, advice }: Circumstances = {},
): Steps {
  const check = withHooks(makesPods, { beforeUpdate: mustRestart ? [] : [refuseUnsafeRestarts(api)] });
  const apply: Steps = [
    ({ type, props, opts }) => ({ props: applyPodSettings(settings.pods, type, props), opts }),
    ({ type, name, props, opts }) => ({ props: applyDomain(settings.cluster.domain, type, name, props), opts }),
    leaveToAutoscalers(observed),
    withHooks(isObject, { beforeCreate: [releaseLeftover(api)], beforeUpdate: [keepFieldsOfOthers(api)] }),
  ];
  const warnings = [warnOfPodProblems(api)];
  const wait = [
    withHooks(makesPods, { beforeCreate: warnings, beforeUpdate: warnings }),
    withHooks(isJob, { beforeCreate: [failBlockedJobs(api)] }),
    awaitRollouts(api, advice),
    withHooks(isObject, { onError: advice === undefined ? [] : [advise(advice)] }),
  ];
  // What an update leaves unfinished, the next one repairs: it applies the object again, and waits again.
  const repair = repairs(observed, api);
  return [repair, check, ...apply, ...wait];
}

const advise = (advice: string) =>
  new pulumi.ErrorHook("advise-after-failure", async () => {
    await log.error(advice);
    return false;
  });

const isObject = (type: string) => type.startsWith("kubernetes:");
const isJob = (type: string) => type === "kubernetes:batch/v1:Job";
const makesPods = (type: string) => podMakers.has(type);

const withHooks =
  (applies: (type: string) => boolean, hooks: pulumi.ResourceHookBinding): pulumi.ResourceTransformation =>
  ({ type, props, opts }) =>
    applies(type) ? { props, opts: pulumi.mergeOptions(opts, { hooks }) } : undefined;
