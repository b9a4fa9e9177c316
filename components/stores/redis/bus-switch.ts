/** The cluster bus has one port, with TLS or without. Restarts alone would split it, so all running nodes switch first. */
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { withLabels, type ClusterApi } from "../../kubernetes/client/api.ts";
import type { PodStatus } from "../../kubernetes/client/container-problems.ts";
import { until } from "../../kubernetes/client/until.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { modeAnnotation, type LayerTls } from "../../contract/tls.ts";
import type { Files } from "../../kubernetes/objects/config-files.ts";
import { readLostPods } from "../../kubernetes/update/lost-pods.ts";
import type { Workload } from "../../kubernetes/update/obstacles.ts";
import { redis } from "./endpoint.ts";
import { busSteps } from "./transport.ts";

type Inputs = Workload & { readonly data?: Files };

const isRequired = ({ data, spec }: Inputs) =>
  data ? "tls.conf" in data : spec?.template?.metadata?.annotations?.[modeAnnotation] === "required";

/** The other nodes read tls.conf when they start. */
async function configureRunningNodes(api: ClusterApi, step: string): Promise<void> {
  const { namespace } = redis;
  const pods = await api.pods<PodStatus>(namespace, withLabels(redis.pods));
  const lost = await readLostPods(api, pods);
  const running = pods.filter(
    ({ metadata, status }) =>
      !lost.has(metadata.name) &&
      !metadata.deletionTimestamp &&
      status?.containerStatuses?.some(({ state }) => state?.running),
  );
  const command = { purpose: `set ${step}`, argv: ["sh", "/scripts/configure.sh", ...step.split(" ")] };
  await Promise.all(
    running.map(({ metadata }) => api.execute({ namespace, pod: metadata.name, container: "redis" }, command)),
  );
}

async function switchBus(api: ClusterApi, mode: keyof typeof busSteps): Promise<void> {
  await log.info(`switching the cluster bus of Redis to tls.mode ${mode}`);
  for (const step of busSteps[mode]) {
    // After an interruption the rollout goes on, so a node may be starting or stopping.
    const attempt = () =>
      configureRunningNodes(api, step).then(
        () => undefined,
        (error: Error) => error.message,
      );
    const cause = await until(attempt, { timeoutMs: 60_000 });
    if (cause !== undefined)
      throw new Refusal(`Redis did not switch to tls.mode ${mode}: ${cause}\nCorrect the cause, and update again`);
  }
}

/** The pod template gets this. If a step is taken back, nodes that have only switched must restart too: their open links stay as they are. */
export const stepId = ({ mode }: LayerTls, opts: pulumi.CustomResourceOptions): pulumi.Output<string> =>
  new random.RandomUuid(`${redis.name}-tls-step`, { keepers: { mode } }, opts).result;

/** Runs after the ConfigMap and again before the StatefulSet: one of them changes, whichever way an interrupted step goes on. */
export const switchingBus = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("switch-redis-bus", async ({ oldInputs, newInputs }) => {
    const [before, after] = [isRequired(oldInputs as Inputs), isRequired(newInputs as Inputs)];
    if (before !== after) await switchBus(api, after ? "required" : "offered");
  });
