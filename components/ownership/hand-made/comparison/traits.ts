/** Turns a workload into a flat list of names and values. A field that is not known here is listed by its path. */
import type { V1Container } from "@kubernetes/client-node";
import { posix } from "node:path";
import type { Inventory, Workload } from "./inventory.ts";
import type { Specified } from "./specification.ts";
import { commandsOf, isRoutine, leavesOf, optionsOf, prefixed, type Entry } from "./syntax.ts";

/** A workload, live or planned, and the objects that it refers to. */
export interface Subject {
  readonly workload: Workload;
  readonly objects: Inventory;
  readonly specified: Specified;
}

export const serverOf = ({ workload }: Subject): V1Container => workload.spec.template.spec.containers[0];

const argvOf = ({ command = [], args = [] }: V1Container) => [...command, ...args];

const without = (object: object, ...keys: readonly string[]) =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));

/** The server's variables, except those that describe its pod. Secrets are not read. */
export function variablesOf(subject: Subject): ReadonlyMap<string, string> {
  const { env = [], envFrom = [] } = serverOf(subject);
  const data = (kind: "ConfigMap" | "Secret", name?: string) =>
    subject.objects.values(kind, subject.workload, name)?.data ?? {};
  const secret = "(secret)";
  return new Map([
    ...envFrom.flatMap(({ prefix = "", configMapRef, secretRef }) => [
      ...leavesOf(data("ConfigMap", configMapRef?.name)).map(([key, value]): Entry => [prefix + key, value]),
      ...Object.keys(data("Secret", secretRef?.name)).map((key): Entry => [prefix + key, secret]),
    ]),
    ...env.flatMap(({ name, value = "", valueFrom }): Entry[] => {
      if (valueFrom?.fieldRef ?? valueFrom?.resourceFieldRef) return [];
      const from = valueFrom?.configMapKeyRef;
      return [[name, from ? (data("ConfigMap", from.name)[from.key] ?? "") : valueFrom ? secret : value]];
    }),
  ]);
}

const reference = /\$\((\w+)\)|\$\{(\w+)\}|\$(\w+)/g;
const nameIn = (text: string) => text.replace(/\W/g, "");

export interface Start {
  /** From variables and arguments; later ones win. */
  readonly parameters: readonly Entry[];
  readonly file: string | undefined;
  /** The other variables, and a script that does more than start the server. */
  readonly traits: readonly Entry[];
}

const jvmOptions = (text: string): Entry[] =>
  [...text.matchAll(/(?:^|\s)(-Xm[sx]|-XX:[\w+-]+|-[\w.-]+)((?:"[^"]*"|'[^']*'|\S)*)/g)].map(
    ([, name = "", value = ""]) => [`JVM option ${name}`, value],
  );

/** How the server is started. */
export function startOf(subject: Subject): Start {
  const server = serverOf(subject);
  const { program, variables: [prefix, separator = ""] = [] } = subject.specified;
  const variables = variablesOf(subject);
  const isProgram = (word = "") => program.test(posix.basename(word)) || /^(\S*\/)?docker-entrypoint\.sh$/.test(word);
  const commands = commandsOf(argvOf(server)).filter((command) => command.length > 0 && !isRoutine(command));
  const start = commands.find(([first = ""]) => isProgram(first) || first.startsWith("-"));
  const words = (start ?? (commands.length === 1 && server.args?.[0]?.startsWith("-") ? server.args : []))
    .filter((word, index) => index > 1 || !isProgram(word))
    .map((word) => word.replace(reference, (text) => variables.get(nameIn(text)) ?? text));
  const file = words.find((word, index) => index === 0 && /^[^-].*\.(conf|ini|properties)$/.test(word));
  const inArguments = start?.join(" ").match(reference)?.map(nameIn) ?? [];
  const others = [...variables].filter(([name]) => !inArguments.includes(name));
  return {
    file,
    parameters: [
      ...others.flatMap(([name, value]): Entry[] =>
        prefix?.test(name) ? [[name.replace(prefix, "").toLowerCase().replaceAll("_", separator), value]] : [],
      ),
      ...optionsOf(words.filter((word) => word !== file)),
    ],
    traits: [
      ...(commands.some((command) => command !== start) ? [["start script", argvOf(server).join(" ")] as const] : []),
      ...others
        .filter(([name]) => !prefix?.test(name))
        .flatMap(([name, value]): Entry[] =>
          /^(KAFKA_|JAVA_)?(HEAP_|JVM_PERFORMANCE_)?OPTS$/.test(name) && /^\s*(-|$)/.test(value)
            ? jvmOptions(value)
            : [[`variable ${name}`, value]],
        ),
    ],
  };
}

/** The mount that a file of the server is in. */
export const mountOf = (subject: Subject, path: string) =>
  (serverOf(subject).volumeMounts ?? [])
    .filter(({ mountPath }) => !posix.relative(mountPath, path).startsWith(".."))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];

/**
 * The containers and volumes that a live workload has beyond the specification's.
 * @param files the configuration files whose content is compared
 */
export function additionsOf(subject: Subject, files: readonly string[], planned: Inventory): Entry[] {
  const { workload, specified } = subject;
  const { containers, initContainers = [], volumes = [] } = workload.spec.template.spec;
  const working = initContainers.filter(
    (each) => each.restartPolicy !== undefined || !commandsOf(argvOf(each)).every(isRoutine),
  );
  const once = working.filter(({ restartPolicy }) => restartPolicy === undefined);
  const init =
    specified.initContainer && (initContainers.find(({ name }) => specified.initContainer?.test(name)) ?? once[0]);
  const mounts = serverOf(subject).volumeMounts ?? [];
  const replaced = [
    ...files.map((path) => mountOf(subject, path)),
    ...mounts.filter(({ mountPath }) => mountPath.startsWith("/docker-entrypoint-initdb.d")),
    ...(init?.volumeMounts ?? []),
  ].map((mount) => mount?.name);
  const added = volumes.filter(({ name, emptyDir, downwardAPI, configMap, secret, projected }) => {
    if (emptyDir ?? downwardAPI ?? planned.values("Secret", workload, secret?.secretName)) return false;
    return (
      !(configMap ?? secret ?? projected) || (mounts.some((mount) => mount.name === name) && !replaced.includes(name))
    );
  });
  const claims =
    workload.spec.volumeClaimTemplates?.map(({ metadata }) => metadata).filter(({ name }) => name !== "data") ?? [];
  return [
    ...containers.slice(1).map(({ name }) => `container ${name}`),
    ...working.filter((each) => each !== init || !once.includes(each)).map(({ name }) => `init container ${name}`),
    ...[...added, ...claims].map(({ name }) => `volume ${name}`),
  ].map((name) => [name, ""]);
}

/** All fields that {@link startOf} and {@link additionsOf} leave. */
export function fieldsOf(subject: Subject): Entry[] {
  const { metadata, spec } = subject.workload;
  const {
    nodeSelector,
    tolerations = [],
    imagePullSecrets = [],
    topologySpreadConstraints = [],
    ...pod
  } = spec.template.spec;
  const { ports = [], lifecycle = {}, ...server } = serverOf(subject);
  const selecting = Object.keys(spec.selector.matchLabels ?? {});
  const routineHooks = (["postStart", "preStop"] as const).filter((hook) =>
    commandsOf(lifecycle[hook]?.exec?.command ?? []).every(isRoutine),
  );
  return [
    ...prefixed(
      "label",
      leavesOf(without(metadata.labels ?? {}, ...selecting, ...Object.keys(spec.template.metadata?.labels ?? {}))),
    ),
    ...prefixed("annotation", leavesOf(metadata.annotations)),
    ...leavesOf((metadata as { ownerReferences?: unknown }).ownerReferences, "ownerReferences"),
    ...prefixed("pod label", leavesOf(without(spec.template.metadata?.labels ?? {}, ...selecting))),
    ...prefixed("pod annotation", leavesOf(spec.template.metadata?.annotations)),
    ...prefixed("nodeSelector", leavesOf(nodeSelector)),
    ...tolerations.map(({ key = "of all taints", value = "", effect = "" }): Entry => [
      `toleration ${key}`,
      `${value}:${effect}`,
    ]),
    ...imagePullSecrets.map(({ name }): Entry => [`imagePullSecret ${name}`, ""]),
    ...topologySpreadConstraints.map((each): Entry => [
      `topologySpreadConstraint ${each.topologyKey}`,
      each.whenUnsatisfiable,
    ]),
    ...ports.map(({ containerPort, hostPort }): Entry => [
      hostPort ? `hostPort ${hostPort}` : `port ${containerPort}`,
      "",
    ]),
    ...leavesOf(without(spec, "selector", "template", "volumeClaimTemplates")),
    ...leavesOf(without(pod, "containers", "initContainers", "volumes")),
    ...leavesOf(without(server, "name", "command", "args", "env", "envFrom", "volumeMounts")),
    ...leavesOf(without(lifecycle, ...routineHooks), "lifecycle"),
  ];
}
