/**
 * Pods that are not even created, because a quota, a LimitRange or a policy of the cluster refuses them. Only events of the
 * controller that wants them say so.
 */
import type { ClusterApi } from "./api.ts";

export interface ControllerEvent {
  readonly involvedObject: {
    readonly apiVersion: string;
    readonly kind: string;
    readonly namespace: string;
    readonly name: string;
    readonly uid: string;
  };
  readonly message: string;
  readonly lastTimestamp?: string | null;
  readonly metadata: { readonly creationTimestamp: string };
}

export interface RefusedPods {
  /** "StatefulSet nx-broker/nx-redis" */
  readonly controller: string;
  /** The API server's answer: "minimum memory usage per Container is 256Mi, but request is 64Mi" */
  readonly message: string;
}

const event = { apiVersion: "v1", kind: "Event" };
const timeOf = ({ lastTimestamp, metadata }: ControllerEvent) => lastTimestamp ?? metadata.creationTimestamp;

/** The failures that no success has followed, one for each controller. */
export function refusedPods(
  failed: readonly ControllerEvent[],
  succeeded: readonly ControllerEvent[],
): readonly RefusedPods[] {
  const lastOf = (events: readonly ControllerEvent[]) =>
    new Map(
      [...events].sort((a, b) => timeOf(a).localeCompare(timeOf(b))).map((each) => [each.involvedObject.uid, each]),
    );
  const successes = lastOf(succeeded);
  return [...lastOf(failed)]
    .filter(([uid, failure]) => {
      const success = successes.get(uid);
      return success === undefined || timeOf(success) < timeOf(failure);
    })
    .map(
      ([
        ,
        {
          involvedObject: { kind, namespace, name },
          message,
        },
      ]) => ({
        controller: `${kind} ${namespace}/${name}`,
        message: message.replace(/^.*? is forbidden: /s, ""),
      }),
    );
}

/** The pods of a namespace that its controllers cannot create at the moment. */
export async function readRefusedPods(api: ClusterApi, namespace: string): Promise<readonly RefusedPods[]> {
  const events = (reason: string) => api.list<ControllerEvent>(event, namespace, `fieldSelector=reason%3D${reason}`);
  const failed = await events("FailedCreate");
  if (failed.length === 0) return [];
  const owned = await Promise.all(
    failed.map(async (failure) => {
      const { apiVersion, kind, name, uid } = failure.involvedObject;
      const live = await api.read({ apiVersion, kind, metadata: { name, namespace } });
      // Events outlive what they are about.
      return live?.metadata.uid === uid ? [failure] : [];
    }),
  );
  return refusedPods(owned.flat(), await events("SuccessfulCreate"));
}
