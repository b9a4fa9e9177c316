import * as pulumi from "@pulumi/pulumi";
import { removeCommand, setCommand } from "../../settings/commands.ts";
import type { ClusterApi } from "../../cluster/api.ts";
import { until } from "../../cluster/until.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { updateMarker } from "../../contract/update-marker.ts";
import { apiVersion } from "./api.ts";
import { causesOf } from "./causes.ts";
import { clusterName, namespace } from "./names.ts";
import { Progress, stageOf } from "./progress.ts";
import { hasNoData, pendingWork, phases, type ClusterState } from "./state.ts";
import { replaceUnpulled } from "./unpulled.ts";
import { enlargeClaims } from "./volumes.ts";

const MINUTE_MS = 60 * 1000;

export interface Waiting {
  /** Polls in a row that must find the cluster healthy. */
  readonly calmPolls: number;
  /** How long it may make no progress. */
  readonly patienceMs: number;
  /** How long it may stay in a state that the operator does not leave by itself. */
  readonly hopelessMs: number;
  readonly pollMs: number;
}

const common = { hopelessMs: MINUTE_MS / 2, pollMs: 1000 };
/** After a change the operator takes a moment to notice it. */
const changed: Waiting = { ...common, calmPolls: 8, patienceMs: 30 * MINUTE_MS };
/** Without a change, it may have to finish what an interrupted update began. */
const unchanged: Waiting = { ...common, calmPolls: 1, patienceMs: 5 * MINUTE_MS };

/**
 * Waits until the operator has carried out what the `Cluster` declares, and enlarges the claims of full volumes.
 *
 * @throws Refusal with the cause and the way out, if it makes no progress for too long or cannot get any further
 */
export async function untilSettled(api: ClusterApi, name: string, waiting: Waiting): Promise<void> {
  const causes = causesOf(api, name);
  const progress = new Progress(Date.now());
  let [last, hasGrown, calm] = ["", false, 0];
  let unpulledSince: number | undefined;
  await until(async () => {
    const cluster = await api.read<ClusterState>({ apiVersion, kind: "Cluster", metadata: { namespace, name } });
    if (cluster === undefined) throw failed(name, "somebody has deleted it", "Make it again: `pulumi up --refresh`");
    const pending = pendingWork(cluster);
    calm = pending === undefined ? calm + 1 : 0;
    if (pending === undefined) return calm < waiting.calmPolls ? "it may not have noticed a change" : undefined;

    const failure = hasNoData(cluster) ? await causes.failedJob() : undefined;
    if (failure !== undefined) throw failed(name, failure, wayOut(name, cluster));
    const { phase } = cluster.status ?? {};
    const size = cluster.spec?.storage?.size ?? "";
    if (phase === phases.full && (await enlargeClaims(api, name, size))) hasGrown = true;
    const unpulled = await replaceUnpulled(api, name, cluster.spec?.imageName);
    unpulledSince = unpulled === undefined ? undefined : (unpulledSince ?? Date.now());
    if (unpulled !== undefined && Date.now() - (unpulledSince ?? 0) > 2 * waiting.hopelessMs) {
      const fix = `Correct it: ${setCommand("images.cloudNativePgPostgresql", "IMAGE")}, then \`pulumi up\``;
      throw failed(name, unpulled, `Change events wait for this server. ${fix}`);
    }
    if (pending !== last) void log.info(`waiting for PostgreSQL cluster ${name}: ${pending}`);
    last = pending;
    progress.note(Date.now(), stageOf(cluster), await causes.isWorking());
    const isHopeless = phase === phases.unrecoverable || (phase === phases.full && !hasGrown);
    if (progress.idle > waiting.patienceMs || (isHopeless && progress.inStage > waiting.hopelessMs)) {
      const cause = (await causes.stoppedPod()) ?? (await causes.failedJob());
      throw failed(name, [pending, cause].filter(Boolean).join("; "), wayOut(name, cluster));
    }
    return pending;
  }, waiting);
}

const failed = (name: string, cause: string, fix: string) =>
  new Refusal(`PostgreSQL cluster ${name} is not ready: ${cause}\n${fix}`);

/** The command that helps. */
function wayOut(name: string, cluster: ClusterState): string {
  if (hasNoData(cluster) && name !== clusterName) {
    const setting = ["postgresql", "recovery", name];
    return (
      `It has no data yet. Correct its target (${setCommand([...setting, "targetTime"], "TIME")}) or undo ` +
      `it (${removeCommand(setting)}), then \`pulumi up\`: the cluster is made again, or deleted`
    );
  }
  if (cluster.status?.phase === phases.full) {
    const size = cluster.spec?.storage?.size ?? "its size";
    return (
      `Its volumes are full at ${size}. Enlarge them: ${setCommand("postgresql.storage", "SIZE")}, ` +
      "then `pulumi up`"
    );
  }
  return `See its pods: \`kubectl describe pods --namespace ${namespace} --selector cnpg.io/cluster=${name}\``;
}

/**
 * Makes every update wait for a `Cluster`: for a new server, a rolling update, larger volumes. The condition `Ready`, which
 * Pulumi's provider could wait for, is still true from before a change, and says nothing when a recovery fails.
 *
 * @param live the cluster before the update, if it exists
 */
export function settling(name: string, api: ClusterApi, live: ClusterState | undefined) {
  let hasWaited = false;
  const afterChange = new pulumi.ResourceHook(`${name}-until-settled`, () => {
    hasWaited = true;
    return untilSettled(api, name, changed);
  });
  const withoutChange = new pulumi.ResourceHook(`${name}-until-ready`, async () => {
    if (!hasWaited) await untilSettled(api, name, unchanged);
  });
  return {
    hooks: { afterCreate: [afterChange], afterUpdate: [afterChange] },
    /**
     * Pulumi calls no hook if nothing changes, and does not remember that an earlier wait failed or was interrupted. So a value in
     * the state changes while the cluster is not ready. The program cannot wait by itself: `pulumi destroy` runs it too.
     *
     * @returns what is registered when the cluster is ready
     */
    ready: (opts: pulumi.CustomResourceOptions): pulumi.Resource => {
      const pending = live && pendingWork(live);
      const isPreview = pulumi.runtime.isDryRun();
      if (isPreview && pending !== undefined) {
        void log.warn(`PostgreSQL cluster ${name}: ${pending}. An update waits until it is ready. ${updateMarker}`);
      }
      const waits = !isPreview && (live === undefined || pending !== undefined);
      return new pulumi.Stash(
        `${name}-awaited`,
        { input: new Date().toISOString() },
        {
          ...opts,
          ignoreChanges: waits ? [] : ["input"],
          hooks: { afterCreate: [withoutChange], afterUpdate: [withoutChange] },
        },
      );
    },
  };
}
