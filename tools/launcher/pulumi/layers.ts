/** The data layers that this checkout has, and the one that a command without options works on. */
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { shellWord } from "../../../components/settings/shell-word.ts";
import { layout } from "../../local/node/spec.ts";
import { contextNames, stateNameOf } from "../cluster/contexts.ts";
import { print, printError } from "../terminal/print.ts";
import { folder } from "../versions.ts";
import { readStackFile, section, stacks } from "./stack-files.ts";
import { commandHint, defaultStack, stackOfState, stateDirectory, targetOption, type Target } from "./target.ts";

/** Commands that change nothing by themselves, and so may work on a layer that nobody has named. */
const isReading = (command: string, [word = "status"]: readonly string[]) =>
  ["status", "connect", "backups"].includes(command) || (command === "search" && word === "status");

/**
 * The target of a command without options: the embedded cluster `local`. If there is none, a command that only reads uses
 * the only other layer.
 * @throws Error that names the options to type
 */
export function defaultTarget(command: string, args: readonly string[]): Target {
  const local = { name: defaultStack, stack: stackOfState(defaultStack) ?? defaultStack };
  if (hasCluster(defaultStack) || command === "down") return local;
  const known = layers();
  const [only] = known;
  if (only !== undefined && known.length === 1 && isReading(command, args)) {
    printError(`Using the data layer of ${targetOption(only).map(shellWord).join(" ")}`);
    return only;
  }
  const others = otherLayers(local, command, ...args);
  if (command === "start" && others !== "") print(`Creating an embedded cluster.${others}`);
  // A stack can be configured before its first start.
  if (command === "start" || (command === "pulumi" && others === "")) return local;
  if (others === "") throw new Error(firstSteps(command, args));
  const first = command === "pulumi" ? " To configure one before its first start, add --stack local." : "";
  throw new Error(`There is no embedded cluster "${defaultStack}".${first}${others}`);
}

function firstSteps(command: string, args: readonly string[]): string {
  const inContext = { name: "", context: "NAME", stack: defaultStack };
  return [
    "There is no data layer here.",
    `To use one in a cluster of your own:  ${commandHint(inContext, command, ...args)}`,
    `To deploy one there:                  ${commandHint(inContext, "start")}`,
    "To deploy one without a cluster:      npm start",
  ].join("\n");
}

/** The end of a message: the other layers, with the command for each. Empty if there are none. */
export function otherLayers(target: Target, command: string, ...args: readonly string[]): string {
  const others = layers().filter(({ name }) => name !== target.name);
  if (others.length === 0) return "";
  return ["\nOther data layers:", ...others.map((each) => commandHint(each, command, ...args))].join("\n  ");
}

/** Whether a state directory has an embedded cluster, running or not. */
const hasCluster = (name: string): boolean => existsSync(layout(stateDirectory(name)).spec);

/** The layers in embedded clusters, and in contexts of the user's kubeconfig. */
function layers(): readonly Target[] {
  const states = path.join(folder, ".state");
  const embedded = (existsSync(states) ? readdirSync(states) : [])
    .filter(hasCluster)
    .map((name) => ({ name, stack: stackOfState(name) ?? defaultStack }));
  // Somebody may use the kubeconfig of an embedded cluster.
  const contexts = contextNames().filter((context) => !embedded.some(({ name }) => context === `bana-${name}`));
  return [...embedded, ...contexts.flatMap((context) => layerIn(context) ?? [])];
}

/**
 * The layer in a context: that of `npm start`, or else that of a stack with this context in its configuration file, which is
 * in the user's own Pulumi backend.
 * @param stack the one to prefer if several have the context
 */
export function layerIn(context: string, stack = defaultStack): Target | undefined {
  const name = stateNameOf(context);
  if (existsSync(stateDirectory(name))) return { name, context, stack: stackOfState(name) ?? stack };
  const ofContext = stacks().filter((each) => section(readStackFile(each), "cluster")["context"] === context);
  const own = ofContext.includes(stack) ? stack : ofContext[0];
  return own === undefined ? undefined : { name, context, stack: own, hasOwnBackend: true };
}

/**
 * The target with the stack that it really has.
 * @throws Error if no stack has its context
 */
export function deployedTarget(target: Target): Target {
  const { context, stack } = target;
  if (context === undefined) return target;
  const layer = layerIn(context, stack);
  if (layer !== undefined) return layer;
  throw new Error(
    `No stack uses the context ${context}: \`npm start -- --context ${shellWord(context)}\` was not run, and no Pulumi.STACK.yaml names it.`,
  );
}
