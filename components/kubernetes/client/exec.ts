import type { KubeConfig, V1Status } from "@kubernetes/client-node";
import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { printable } from "../../settings/printable.ts";
import type { Route } from "./kubeconfig.ts";

/** A container of a running pod. */
export interface Place {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

export interface Command {
  /** What the container is asked to do, for errors: `list its replication slots`. */
  readonly purpose: string;
  readonly argv: readonly string[];
  /** @default a minute, which is enough for a Java program on a busy node */
  readonly timeoutMs?: number;
}

/** The container did not answer in time. It may hang, or its node may be lost. */
export class NoAnswer extends Error {
  override readonly name = "NoAnswer";
}

/**
 * Runs a command in a container, as `kubectl exec` does.
 * @returns what it prints
 * @throws NoAnswer after the time limit
 * @throws Error with its messages if it fails
 */
export async function execute(route: Route, place: Place, command: Command): Promise<string> {
  const [{ namespace, pod, container }, { purpose, argv, timeoutMs = 60_000 }] = [place, command];
  const { Exec } = await import("@kubernetes/client-node/dist/exec.js");
  const limit = AbortSignal.timeout(timeoutMs);
  // All that the library asks of a kubeconfig. It has no limit for the connection, but passes the options on to Node's request.
  const config = {
    getCurrentCluster: () => route,
    applyToHTTPSOptions: async (options: object) =>
      Object.assign(options, await route.options(timeoutMs), { signal: limit }),
  } as unknown as KubeConfig;
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const output = Promise.all([text(stdout), text(stderr)]);
  const { status, message } = await new Promise<V1Status>((resolve, reject) => {
    limit.addEventListener("abort", () => reject(noAnswer(place, purpose, timeoutMs)));
    new Exec(config)
      .exec(namespace, pod, container, [...argv], stdout, stderr, null, false, resolve)
      .then((opened: unknown) => {
        const socket = opened as EventTarget & { terminate(): void };
        socket.addEventListener("close", () => reject(new Error("the connection to the container was lost")));
        limit.addEventListener("abort", () => socket.terminate());
      })
      .catch((error: unknown) => reject(withStatus(error as Error)));
  });
  stdout.end();
  stderr.end();
  const [printed, messages] = await output;
  if (status === "Success") return printed;
  throw new Error(printable(messages.trim() || message || "the command failed"));
}

/** The WebSocket library has the HTTP status of a refusal only in its message. */
function withStatus({ message }: Error): Error {
  const status = /server response: (\d+)$/.exec(message)?.[1];
  return Object.assign(new Error(message), status && { status: Number(status) });
}

const noAnswer = ({ namespace, pod, container }: Place, purpose: string, timeoutMs: number) =>
  new NoAnswer(
    `pod ${pod} did not answer in ${timeoutMs / 1000} s when asked to ${purpose}. See why: ` +
      `\`kubectl logs --namespace ${namespace} ${pod} --container ${container} --tail 20\`. Repeat the update when it answers`,
  );
