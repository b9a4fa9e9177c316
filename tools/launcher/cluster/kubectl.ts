import { spawn } from "node:child_process";
import { constants } from "node:os";
import { createInterface } from "node:readline";
import type { Connection } from "../../../components/contract/connection.ts";
import { outputOf } from "../programs.ts";

/** kubectl, and the cluster it connects to. */
export interface Kubectl {
  readonly program: string;
  /** Options that select the cluster. */
  readonly cluster: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

/** The time limit of a check that runs in a pod. */
export const TIMEOUT_MS = 30_000;

/** The reason to give for a command that has failed without a word. The time limit ends a command with SIGKILL. */
export const whySilent = (code: number): string =>
  code === 128 + constants.signals.SIGKILL ? `no answer in ${TIMEOUT_MS / 1000} s` : `exit code ${code}`;

/** A local port that kubectl forwards to a Service. */
export interface PortForward {
  readonly port: number;
  /** Resolves when kubectl exits, with its standard error. */
  readonly ended: Promise<string>;
  stop(): void;
}

type Place = { readonly namespace: string; readonly port: number } & ({ service: string } | { pod: string });

/** Forwards a free port of 127.0.0.1 to a Service or a pod, until it is stopped or the signal aborts. */
export async function forward(kubectl: Kubectl, place: Place, signal?: AbortSignal): Promise<PortForward> {
  const { namespace, port } = place;
  const name = "pod" in place ? place.pod : place.service;
  const target = ["--namespace", namespace, `${"pod" in place ? "pod" : "service"}/${name}`, `:${port}`];
  const child = spawn(kubectl.program, [...kubectl.cluster, "port-forward", "--address=127.0.0.1", ...target], {
    env: kubectl.env,
    signal,
    stdio: ["ignore", "pipe", "pipe"],
  });
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
  const ended = new Promise<string>((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("close", () => resolve(stderr.trim()));
  });
  const localPort = new Promise<number>((resolve) => {
    createInterface({ input: child.stdout }).on("line", (line) => {
      const match = /^Forwarding from 127\.0\.0\.1:(\d+) /.exec(line)?.[1];
      if (match !== undefined) resolve(Number(match));
    });
  });
  const first = await Promise.race([localPort, ended]);
  if (typeof first === "string") throw new Error(`kubectl port-forward to ${namespace}/${name} failed: ${first}`);
  return { port: first, ended, stop: () => child.kill() };
}

/** A login, as the Secret of a connection holds it. */
export interface Login {
  /** Unset: the store has no users. */
  readonly username?: string;
  readonly password: string;
}

/** Reads a connection's login from its Secret. */
export async function loginOf(
  kubectl: Kubectl,
  { namespace, secret, keys }: NonNullable<Connection["credential"]>,
): Promise<Login> {
  const get = [...kubectl.cluster, "get", "secret", secret, "--namespace", namespace, "--output=json"];
  const stdout = await outputOf({ argv: [kubectl.program, ...get], env: kubectl.env });
  const { data = {} } = JSON.parse(stdout) as { data?: Record<string, string> };
  const valueOf = (key: string) => {
    const encoded = data[key];
    if (encoded === undefined) throw new Error(`Secret ${namespace}/${secret} has no key ${key}`);
    return Buffer.from(encoded, "base64").toString();
  };
  return {
    ...(keys.username !== undefined && { username: valueOf(keys.username) }),
    password: valueOf(keys.password),
  };
}
