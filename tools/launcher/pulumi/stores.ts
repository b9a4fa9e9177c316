/** What Pulumi knows of a deployed data layer: its state, and the stack output `stores`, which says how to connect to each store. */
import { existsSync } from "node:fs";
import path from "node:path";
import type { Connection } from "../../../components/contract/connection.ts";
import { contextOf } from "../cluster/contexts.ts";
import type { StackState } from "../drift/drift.ts";
import type { ExportedState } from "../drift/exported-state.ts";
import { onPath, run, type Result } from "../programs.ts";
import { screenReporter } from "../terminal/report.ts";
import { folder, launcherLogs } from "../versions.ts";
import { openEnvironment, type Environment } from "./environment.ts";
import { deployedTarget } from "./layers.ts";
import { liveLocks, type Lock } from "./locks.ts";
import { project } from "./stack-files.ts";
import { exportedState, pulumi, stackState } from "./stack.ts";
import { startHint, stateDirectory, type Target } from "./target.ts";

/** The kubeconfig and context of a target. */
export function clusterOf({ name, context }: Target): Environment["cluster"] {
  if (context !== undefined) return contextOf(context);
  return { kubeconfig: path.join(stateDirectory(name), "kubeconfig"), context: `bana-${name}` };
}

export const reporterOf = ({ name }: Target) => screenReporter(path.join(launcherLogs, name), process.stderr);

/** The environment of a target, without starting its cluster. */
export const environmentFor = (target: Target): Promise<Environment> =>
  openEnvironment(target, clusterOf(target), reporterOf(target));

/** @throws Error if the stack was never updated, or by a version without this output */
async function readConnections(environment: Environment): Promise<readonly Connection[]> {
  return parseConnections(await pulumi(environment, ["stack", "output", "stores", "--json"]), environment.target.stack);
}

/** The connections in a stack's state. */
export function connectionsIn(state: ExportedState, stack: string): readonly Connection[] {
  const root = state.deployment.resources?.find(({ type }) => type === "pulumi:pulumi:Stack");
  const stores = root?.outputs?.["stores"];
  if (isConnections(stores)) return stores;
  throw new Error(`Stack ${stack} has no valid output "stores". Update it with this version: pulumi up`);
}

/** The connections of a target. */
export async function connectionsOf(target: Target): Promise<readonly Connection[]> {
  const deployed = deployedTarget(target);
  if (deployed.hasOwnBackend === true)
    return parseConnections(await inOwnBackend(deployed, "output", "stores", "--json"), deployed.stack);
  if (existsSync(stateDirectory(target.name))) return readConnections(await environmentFor(target));
  throw new Error(`The data layer is not deployed. Deploy it with: ${startHint(target)}`);
}

/** A stack's state. */
export interface DeployedStack {
  readonly stack: StackState;
  /** Updates that run. Unknown for the user's own backend. */
  readonly locks: readonly Lock[];
}

/** @param target a {@link deployedTarget} */
export async function deployedStack(target: Target): Promise<DeployedStack> {
  if (target.context !== undefined && target.hasOwnBackend === true) {
    return { stack: await ownStackState(target), locks: [] };
  }
  const environment = await environmentFor(target);
  const state = await exportedState(environment);
  const locks = await liveLocks(environment.backend, project, target.stack);
  return { stack: stackState(environment, state), locks };
}

async function ownStackState(target: Target): Promise<StackState> {
  const exported = async (...options: readonly string[]) => {
    const { code, stdout, stderr } = await inOwnBackend(target, "export", ...options);
    if (code === 0) return JSON.parse(stdout) as ExportedState;
    throw new Error(`Pulumi cannot read stack ${target.stack} in your own backend:\n${stderr.trim()}`);
  };
  return { state: await exported(), withSecrets: () => exported("--show-secrets") };
}

/** Runs `pulumi stack` as the user would, with their login. */
async function inOwnBackend({ stack }: Target, command: string, ...args: readonly string[]): Promise<Result> {
  if (onPath("pulumi") === undefined)
    throw new Error(`Stack ${stack} is in your own Pulumi backend, and pulumi is not on PATH to read it.`);
  return run({ argv: ["pulumi", "stack", command, "--stack", stack, ...args], cwd: folder });
}

function parseConnections({ code, stdout, stderr }: Result, name: string): readonly Connection[] {
  const stores: unknown = code === 0 ? JSON.parse(stdout) : undefined;
  if (isConnections(stores)) return stores;
  throw new Error(
    `Stack ${name} has no valid output "stores". Update it with this version: pulumi up\n${stderr.trim()}`.trim(),
  );
}

/** Whether a value has the fields of connections that the launcher's commands use. */
function isConnections(value: unknown): value is readonly Connection[] {
  const texts = ["name", "title", "host", "namespace", "service", "protocol"];
  return (
    Array.isArray(value) &&
    value.every((item: unknown) => {
      const fields = item as Readonly<Record<string, unknown>> | null;
      return texts.every((key) => typeof fields?.[key] === "string") && typeof fields?.["port"] === "number";
    })
  );
}
