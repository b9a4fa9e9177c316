/** Whether the servers' volumes are full. It is measured from outside, so it also works on a layer of an earlier release. */
import type { V1PersistentVolumeClaim, V1Pod } from "@kubernetes/client-node";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { parseQuantity, roughSize } from "../../../components/settings/quantity.ts";
import { type Kubectl, TIMEOUT_MS } from "../cluster/kubectl.ts";
import { run } from "../programs.ts";
import { failedCheck, failure, type Problem, type Report } from "./report.ts";
import { execIn } from "./store-checks.ts";

/** A volume counts as full when less than this share of it is free. */
const leastFree = 0.1;

/**
 * Some provisioners give a claim a folder on a shared disk, and `df` then describes that disk. A tenth of such a disk can be far more than
 * the claim, so the free space must also be less than a tenth of the claim.
 * @param df what `df -Pk` prints about the volume
 * @returns how full the volume is, or undefined if it has enough space
 */
export function fullness(df: string, claimBytes: number): string | undefined {
  const figures = /\s\d+\s+(\d+)\s+(\d+)\s+\d+%\s/.exec(df);
  if (figures === null) throw new Error(`it could not be measured: ${df.trim() || "no answer"}`);
  const [used, free] = [Number(figures[1]) * 1024, Number(figures[2]) * 1024];
  if (free > leastFree * Math.min(used + free, claimBytes)) return undefined;
  return `is ${Math.floor((100 * used) / (used + free))}% full, and has ${roughSize(free)} left`;
}

/** The claims of a server's pod, each with the first container that mounts it. */
function mountsOf({ metadata, spec, status }: V1Pod) {
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    const isThis = (mount: { readonly name: string }) => mount.name === name;
    const container = spec?.containers.find(({ volumeMounts }) => volumeMounts?.some(isThis));
    const path = container?.volumeMounts?.find(isThis)?.mountPath;
    if (!persistentVolumeClaim || !container || path === undefined) return [];
    const state = status?.containerStatuses?.find((each) => each.name === container.name);
    const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    return {
      place: { namespace: metadata?.namespace ?? "", pod: metadata?.name ?? "", container: container.name },
      claim: persistentVolumeClaim.claimName,
      path,
      isRunning: state?.state?.running !== undefined,
      isReady: state?.ready === true,
      crashed: statuses.find(({ ready, restartCount }) => !ready && restartCount > 0)?.name,
    };
  });
}

type Mount = ReturnType<typeof mountsOf>[number];

/**
 * A server that has stopped cannot be asked, but its log says why it stopped. The second phrase is CloudNativePG's. The third is Java's
 * when Kafka writes to an index file, which is mapped into memory, on a full volume.
 */
async function stoppedForSpace({ program, cluster, env }: Kubectl, { place, crashed }: Mount): Promise<boolean> {
  if (crashed === undefined) return false;
  const logs = ["logs", "--namespace", place.namespace, place.pod, "--container", crashed, "--tail=300"];
  const { stdout } = await run({ argv: [program, ...cluster, ...logs], env, timeoutMs: TIMEOUT_MS });
  return /No space left on device|low-disk space|InternalError: a fault occurred in .*unsafe memory access/.test(
    stdout,
  );
}

async function lackOfSpace(kubectl: Kubectl, api: ClusterApi, mount: Mount): Promise<string | undefined> {
  const { place, claim, path, isRunning, isReady } = mount;
  const df = isRunning ? await execIn(kubectl, { ...place, command: ["df", "-Pk", path] }) : undefined;
  // A server that is not ready may have stopped again in the meantime.
  if (df === undefined || (df.code !== 0 && !isReady))
    return (await stoppedForSpace(kubectl, mount))
      ? "is full, and its server has stopped for lack of space"
      : undefined;
  const metadata = { namespace: place.namespace, name: claim };
  const live = await api.read<V1PersistentVolumeClaim>({ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata });
  return fullness(df.stdout || df.stderr, parseQuantity(live?.status?.capacity?.["storage"] ?? "") ?? Infinity);
}

/**
 * @param pods the stores' pods, without those on lost nodes
 * @param hint how the user runs kubectl on this cluster
 */
export async function fullVolumes(
  kubectl: Kubectl,
  api: ClusterApi,
  pods: readonly V1Pod[],
  hint: string,
): Promise<Report> {
  const servers = pods.filter(({ metadata, spec }) => !metadata?.deletionTimestamp && spec?.restartPolicy === "Always");
  const problems = servers.flatMap(mountsOf).map(async (mount): Promise<Problem[]> => {
    const { namespace, pod } = mount.place;
    const volume = `The volume ${mount.claim} of the pod ${pod}`;
    try {
      const lack = await lackOfSpace(kubectl, api, mount);
      if (lack === undefined) return [];
      const advice =
        "Expand the store's volumes as the runbook describes, and raise its storage setting. To list their sizes:";
      const command = `${hint} get persistentvolumeclaims --namespace ${namespace}`;
      return [failure("volume-full", [`${volume} ${lack}. ${advice}`, { command }])];
    } catch (error) {
      return [failedCheck(volume, (error as Error).message)];
    }
  });
  return { lines: [], problems: (await Promise.all(problems)).flat() };
}
