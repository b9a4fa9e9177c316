import { parseArgs } from "node:util";
import { openClusterApi } from "../../../components/kubernetes/client/api.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { contextOf } from "../cluster/contexts.ts";
import { forward, loginOf, type Kubectl } from "../cluster/kubectl.ts";
import { openPrometheus } from "../status/prometheus.ts";
import { runClient } from "../connect/client.ts";
import { httpClient } from "../connect/http-client.ts";
import { runningCluster } from "../pulumi/environment.ts";
import { onPath } from "../programs.ts";
import { hasMonitoring } from "../pulumi/monitoring.ts";
import { clusterOf, connectionsOf } from "../pulumi/stores.ts";
import { commandHint, startHint, type Target } from "../pulumi/target.ts";
import { print, printError } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";

/** `npm run connect`: runs a client of a store, or forwards a port to it. No command line contains a password. */
export async function connectCommand(target: Target, args: readonly string[]): Promise<number> {
  const { name, portForward, clientArgs } = parseArguments(target, args);
  const kubectl = await kubectlFor(target);
  if (name === "prometheus" && hasMonitoring(target)) return openPrometheus(kubectl);
  const connection = find(await connectionsOf(target), name);
  if (portForward) return forwardUntilInterrupted(kubectl, connection);
  const { client, protocol } = connection;
  if (client !== undefined) return runClient(kubectl, connection, client, clientArgs);
  if (protocol === "http") return sendRequests(target, kubectl, connection, clientArgs);
  const advice = commandHint(target, "connect", name, "--port-forward");
  throw new UsageError(`${connection.title} has no client in its pods. Use: ${advice}`);
}

function parseArguments(target: Target, args: readonly string[]) {
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const { values, positionals } = parseFlags(args.slice(0, end));
  const [name = "", ...extra] = positionals;
  if (extra.length > 0) {
    const advice = commandHint(target, "connect", name, "--", ...extra);
    throw new UsageError(`Put the client's arguments after --: ${advice}`);
  }
  return { name, portForward: values["port-forward"] ?? false, clientArgs: args.slice(end + 1) };
}

function parseFlags(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: { "port-forward": { type: "boolean" } }, allowPositionals: true });
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\nSee: npm run connect -- --help`);
  }
}

function find(connections: readonly Connection[], name: string): Connection {
  const connection = connections.find((each) => each.name === name);
  if (connection !== undefined) return connection;
  const known = connections.map((each) => each.name).join(", ");
  throw new UsageError(name === "" ? `Name a store: ${known}` : `Unknown store "${name}". Stores: ${known}`);
}

/** kubectl for the cluster of a target. */
export async function kubectlFor(target: Target): Promise<Kubectl> {
  const { context } = target;
  if (context !== undefined) {
    const { kubeconfig } = contextOf(context);
    if (onPath("kubectl") === undefined)
      throw new Error("kubectl is not on PATH. Install it: https://kubernetes.io/docs/tasks/tools/");
    return { program: "kubectl", cluster: ["--context", context], env: { ...process.env, KUBECONFIG: kubeconfig } };
  }
  const { kubectl, kubeconfig } = await runningCluster(target);
  return { program: kubectl, cluster: ["--kubeconfig", kubeconfig], env: process.env };
}

async function caOf(target: Target, { ca, namespace }: Connection): Promise<string | undefined> {
  if (ca === undefined) return undefined;
  const reference = { apiVersion: "v1", kind: "ConfigMap", metadata: { namespace, name: ca.configMap } };
  const found = (await openClusterApi(clusterOf(target)).read<{ data?: Record<string, string> }>(reference))?.data?.[
    ca.key
  ];
  if (found) return found;
  throw new Error(`ConfigMap ${namespace}/${ca.configMap} has no ${ca.key}. Repair it with: ${startHint(target)}`);
}

async function sendRequests(
  target: Target,
  kubectl: Kubectl,
  connection: Connection,
  args: readonly string[],
): Promise<number> {
  const { name, credential } = connection;
  const headers =
    credential?.header === undefined ? {} : { [credential.header]: (await loginOf(kubectl, credential)).password };
  const ca = await caOf(target, connection);
  const forwarded = await forward(kubectl, connection);
  try {
    return await httpClient(
      { name, origin: `${ca ? "https" : "http"}://127.0.0.1:${forwarded.port}`, headers, ca },
      args,
    );
  } finally {
    forwarded.stop();
  }
}

/** Exit code 1 if the forwarding ends by itself, as it does with its pod. */
export async function forwardUntilInterrupted(kubectl: Kubectl, connection: Connection): Promise<number> {
  const { credential } = connection;
  const username = credential?.keys.username && (await loginOf(kubectl, credential)).username;
  const forwarded = await forward(kubectl, connection);
  let code = 1;
  const stop = () => {
    code = 0;
    forwarded.stop();
  };
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, stop);
  print(connectionDetails(connection, forwarded.port, username));
  const stderr = await forwarded.ended;
  if (stderr !== "") printError(stderr);
  return code;
}

/** What a client needs to connect to the forwarded port. */
function connectionDetails(connection: Connection, port: number, username: string | undefined): string {
  const { namespace, service, credential, ca, redirectsToNodes } = connection;
  return [
    `address   127.0.0.1:${port}, forwarded to ${service}.${namespace} until you press Ctrl-C`,
    ...(username === undefined ? [] : [`user      ${username}`]),
    credential === undefined
      ? "password  none required"
      : `password  key ${credential.keys.password} of Secret ${credential.namespace}/${credential.secret}`,
    ...(ca ? [`TLS       required; the CA is key ${ca.key} of ConfigMap ${namespace}/${ca.configMap}`] : []),
    ...(redirectsToNodes
      ? ["The port leads to one node only. It redirects clients to nodes whose names resolve only in the cluster."]
      : []),
  ].join("\n");
}
