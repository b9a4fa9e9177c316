/** What the API server of a cluster said of PostgreSQL on CloudNativePG 1.30.2, while various things happened to its primary. */

/** A Cluster, and the pod of its current primary. */
export interface State {
  readonly phase: string;
  readonly primary: string;
  /** The server that is to be the primary. */
  readonly target: string;
  /** @default there is none */
  readonly pod?: PodState;
  readonly divergedInstances?: object;
  readonly annotations?: Readonly<Record<string, string>>;
}

interface PodState {
  readonly isReady: boolean;
  /** When it became ready, or ceased to be. */
  readonly since: string;
  /** State of PostgreSQL's container. */
  readonly container: object;
  readonly deleted?: string;
}

const at = (time: string): string => `2026-12-21T${time}Z`;
const running = (time: string): object => ({ running: { startedAt: at(time) } });

const ready = (since: string, started: string): PodState => ({
  isReady: true,
  since: at(since),
  container: running(started),
});
const notReady = (since: string, container: object): PodState => ({ isReady: false, since: at(since), container });

const healthy = "Cluster in healthy state";
const failingOver = "Failing over";
const switching = "Switchover in progress";
const upgrading = "Upgrading cluster";
const first = "nx-postgresql-1";
const second = "nx-postgresql-2";
const third = "nx-postgresql-3";

/** All processes of PostgreSQL were stopped with SIGSTOP. It stayed so until the pod was deleted. */
export const hanging = {
  phase: failingOver,
  primary: second,
  target: first,
  pod: notReady("16:19:32", running("16:09:56")),
} satisfies State;

/** The former primary came back by itself. */
export const answering: State = { ...hanging, pod: ready("16:19:50", "16:09:56") };

/** The pod is being deleted. */
export const deleting = (state: State): State => ({
  ...state,
  ...(state.pod && { pod: { ...state.pod, deleted: at("16:20:25") } }),
});

/** Events in which every server stopped by itself. */
export const recorded: Readonly<Record<string, readonly State[]>> = {
  "a failover from a primary whose container was killed": [
    { phase: healthy, primary: first, target: first, pod: ready("16:16:12", "16:15:50") },
    { phase: healthy, primary: first, target: first, pod: notReady("16:22:16", { terminated: { exitCode: 137 } }) },
    { phase: failingOver, primary: first, target: first, pod: notReady("16:22:16", running("16:22:18")) },
    { phase: failingOver, primary: first, target: second, pod: notReady("16:22:16", running("16:22:18")) },
    { phase: failingOver, primary: first, target: second, pod: notReady("16:22:16", { terminated: { exitCode: 0 } }) },
    { phase: failingOver, primary: first, target: second, pod: notReady("16:22:16", { waiting: {} }) },
    { phase: failingOver, primary: second, target: second, pod: ready("16:21:23", "16:21:03") },
  ],
  "a failover from a primary whose pod was deleted": [
    deleting(hanging),
    { phase: failingOver, primary: second, target: first },
    { phase: failingOver, primary: first, target: first, pod: ready("16:16:12", "16:15:50") },
  ],
  "a switchover": [
    { phase: switching, primary: second, target: first, pod: ready("16:21:23", "16:21:03") },
    { phase: switching, primary: second, target: first, pod: notReady("16:24:16", running("16:24:17")) },
    { phase: switching, primary: first, target: first, pod: ready("16:23:16", "16:22:48") },
    { phase: healthy, primary: first, target: first, pod: ready("16:23:16", "16:22:48") },
  ],
  "a rolling update": [
    { phase: upgrading, primary: second, target: second, pod: ready("17:01:08", "17:00:29") },
    { phase: upgrading, primary: second, target: third, pod: ready("17:01:08", "17:00:29") },
    { phase: upgrading, primary: second, target: third, pod: notReady("17:04:26", running("17:04:27")) },
    { phase: upgrading, primary: third, target: third, pod: ready("17:04:14", "17:04:02") },
  ],
};
