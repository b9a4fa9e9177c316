/** Keeps the stores of a new layer from starting in a cluster that does not enforce NetworkPolicies. */
import { randomUUID } from "node:crypto";
import type { V1Pod } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import { log, Refusal } from "../../contract/messages.ts";
import { commonLabels } from "../../contract/names.ts";
import { withLabels, type ClusterApi, type LiveObject } from "../../kubernetes/client/api.ts";
import { until } from "../../kubernetes/client/until.ts";
import { applyPodSettings } from "../../kubernetes/objects/pod-settings.ts";
import { restrictedJobPod } from "../../kubernetes/objects/pod.ts";
import { writeTo } from "../../kubernetes/update/writes.ts";
import { setCommand } from "../../settings/commands.ts";
import type { StoreContext } from "../../stores/common/context.ts";
import { redis } from "../../stores/redis/endpoint.ts";
import { answers, isEnforced, unenforced } from "./enforcement.ts";

const { namespace, port, uid } = redis;

/** Some network plugins let a new pod's packets pass until they have programmed its policies. */
const patienceMs = 60_000;
const startMs = 120_000;

/** Two empty Redis servers, because every layer has that image. If the update is interrupted, Kubernetes removes them. */
function testJob({ settings, pools, image }: StoreContext, name: string) {
  const template = restrictedJobPod({
    labels: { "app.kubernetes.io/name": "nx-network-test" },
    checksums: {},
    pool: pools.default,
    uid,
    gracePeriod: 1,
    volumes: {},
    tls: undefined,
    initContainers: [],
    container: {
      name: "test",
      image: image("redis"),
      command: ["redis-server", "--save", "", "--requirepass", randomUUID()],
      mounts: {},
      resources: { requests: { cpu: "10m", memory: "16Mi" }, limits: { cpu: "200m", memory: "64Mi" } },
    },
  });
  const limits = { backoffLimit: 0, activeDeadlineSeconds: 300, ttlSecondsAfterFinished: 0 };
  const job = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name, namespace, labels: commonLabels },
    spec: { parallelism: 2, ...limits, template },
  };
  return applyPodSettings(settings.pods, "kubernetes:batch/v1:Job", job) as unknown as LiveObject;
}

/** @throws Error if the test proves nothing */
async function isEnforcedBetween(api: ClusterApi, job: string): Promise<boolean> {
  let pods: readonly V1Pod[] = [];
  const pending = async () => {
    pods = await api.pods<V1Pod>(namespace, withLabels({ "batch.kubernetes.io/job-name": job }));
    const running = pods.filter(({ status }) => status?.podIP && status.phase === "Running");
    // No policy stops a pod from reaching itself, so silence then means that its server has not started.
    return !(running[1] && (await answers(api, { from: running[1], to: running[1], port }))) || undefined;
  };
  const isLate = await until(pending, { timeoutMs: startMs, pollMs: 500 });
  const [from, to] = pods;
  if (isLate || !from || !to) throw new Error(`the test's pods did not start in ${startMs / 1000} s`);
  return isEnforced(api, { from, to, port }, patienceMs);
}

/** @throws Refusal on proof that the policies are not enforced */
async function testEnforcement(context: StoreContext): Promise<void> {
  const job = testJob(context, `nx-network-test-${randomUUID().slice(0, 5)}`);
  const { api } = context;
  const write = writeTo(api, "to test whether NetworkPolicies are enforced");
  let mayGoOn = true;
  try {
    await write.create(job);
    try {
      mayGoOn = await isEnforcedBetween(api, job.metadata.name);
    } finally {
      // The Job also ends by itself, so a failed deletion must not change the verdict.
      await api
        .read(job)
        .then((live) => live && write.delete(live, "Background"))
        .catch(() => undefined);
    }
  } catch (error) {
    await log.warn(
      `It is unknown whether this cluster enforces NetworkPolicies: ${(error as Error).message}. \`npm run status\` tests it again`,
    );
  }
  if (mayGoOn) return;
  throw new Refusal(
    `${unenforced}. No store was started.\n` +
      'Turn enforcement on (docs/clusters.md, "Network policies"), and update again. ' +
      `To accept such a cluster: ${setCommand("cluster.acceptUnenforcedPolicies", "true")}`,
  );
}

/** Is created when the test has found no proof. A layer that already runs is not tested here, but by `status`. */
export class EnforcementGate extends pulumi.ComponentResource {
  constructor(name: string, context: StoreContext & { hasStores: boolean }, opts: pulumi.ComponentResourceOptions) {
    super("bana:data:EnforcementGate", name, {}, opts);
    const { acceptUnenforcedPolicies, takeOver } = context.settings.cluster;
    const isNew = takeOver === undefined && !context.hasStores;
    const test = new pulumi.ResourceHook("test-network-policies", async () => {
      if (isNew && !acceptUnenforcedPolicies) await testEnforcement(context);
    });
    new pulumi.Stash(name, { input: true }, { parent: this, hooks: { beforeCreate: [test] } });
    this.registerOutputs();
  }
}
