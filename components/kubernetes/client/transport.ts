/** Requests to the API server of a kubeconfig's context. */
import type http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { shellWord } from "../../settings/shell-word.ts";
import { ClusterAccessError } from "./access-error.ts";
import { describeFiles } from "./kubeconfig-files.ts";
import type { Route } from "./kubeconfig.ts";

export interface Request {
  /** @default GET */
  readonly method?: "POST" | "PATCH" | "DELETE";
  readonly content?: unknown;
  readonly timeoutMs?: number;
}

interface Response {
  readonly status: number;
  readonly body: string;
  /** The header `Date`. */
  readonly date?: string;
}

export interface Transport {
  route(): Promise<Route>;
  /** @throws ClusterAccessError if the context does not exist, the cluster does not answer, or it refuses the credentials */
  send(path: string, request?: Request): Promise<Response>;
}

/** Manifests are parsed meanwhile, which blocks the program for seconds. */
const TIMEOUT_MS = 30_000;
const LONGEST_PAUSE_S = 10;
/** A restarted load balancer resets each of the connections that were kept open. */
const ATTEMPTS_AFTER_RESET = 5;

/** Loads and reads nothing before the first request. */
export function transportTo(context: string | Promise<string>, files: readonly string[]): Transport {
  let known: Promise<Route> | undefined;
  const route = () => (known ??= import("./kubeconfig.ts").then(async ({ routeOf }) => routeOf(await context, files)));

  const send = async (path: string, request: Request = {}, attempt = 1): ReturnType<Transport["send"]> => {
    const used = route();
    const [to, name, paths] = [await used, await context, describeFiles(files)];
    const failed = (problem: string, check: string) =>
      new ClusterAccessError(
        `The cluster of context "${name}", ${to.server}, ${problem} with \`kubectl --context ${shellWord(name)} ${check}\`.`,
      );
    const repeat = (seconds = 1) => sleep(seconds * 1000).then(() => send(path, request, attempt + 1));
    // A write that ends with 5xx or a broken connection may have been applied.
    const isRead = request.method === undefined;

    const options = await to.options(request.timeoutMs ?? TIMEOUT_MS).catch((error: unknown) => {
      throw failed(`has no usable credentials: ${messageOf(error).trim()}. Fix them in ${paths}; check`, "auth whoami");
    });
    const answer = await exchange(`${to.server}${path}`, options, request).catch((error: unknown) => {
      if (isRead && isReset(error) && attempt < ATTEMPTS_AFTER_RESET) return undefined;
      const way = to.isProxied ? " through the proxy (HTTPS_PROXY, NO_PROXY, or the kubeconfig's proxy-url)" : "";
      const problem = `does not answer${way}: ${messageOf(error)}`;
      throw failed(`${problem}. Check the address in ${paths} and the network`, "cluster-info");
    });
    if (answer === undefined) return repeat();
    const { status, retryAfter } = answer;
    // A new route reads the files and runs the login plugin again, once for all requests that were refused together.
    if (status === 401 && known === used) known = undefined;
    if (attempt === 1 && (status === 401 || status === 429 || (status >= 500 && isRead))) {
      return repeat(Math.min(retryAfter || 1, LONGEST_PAUSE_S));
    }
    // Everybody who is logged in may read /api.
    if (status !== 401 && (status !== 403 || path !== "/api")) return answer;
    throw failed(`refuses the credentials (HTTP ${status}). Renew them in ${paths}; check`, "auth whoami");
  };
  return { route, send };
}

const isReset = (error: unknown) => ["ECONNRESET", "EPIPE"].includes((error as NodeJS.ErrnoException).code ?? "");

async function exchange(
  url: string,
  options: https.RequestOptions,
  { method, content, timeoutMs = TIMEOUT_MS }: Request,
) {
  const signal = AbortSignal.timeout(timeoutMs);
  // An import of node:http would also load Node's WebSocket client, in every preview.
  const { request } = url.startsWith("https:") ? https : process.getBuiltinModule("node:http");
  const sent = request(url, { ...options, method, signal });
  const json = method && JSON.stringify(content);
  const type = method === "PATCH" ? "application/json-patch+json" : "application/json";
  if (json) sent.setHeader("content-type", type).setHeader("content-length", Buffer.byteLength(json));
  try {
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      sent.on("response", resolve).on("error", reject).end(json);
    });
    const retryAfter = Number(response.headers["retry-after"]);
    return { status: response.statusCode ?? 0, body: await text(response), date: response.headers.date, retryAfter };
  } catch (error) {
    throw signal.aborted ? new Error(`no answer in ${timeoutMs / 1000} s`) : error;
  }
}

/** For a host with several addresses, Node throws an AggregateError with an empty message. */
const messageOf = (error: unknown): string =>
  error instanceof AggregateError ? error.errors.map(messageOf).join(", ") : (error as Error).message;
