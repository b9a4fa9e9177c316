import { posix } from "node:path";
import type { PodTemplate } from "../kubernetes/objects.ts";
import { hostFoldersOf, hostPortsOf, securityContextKeysOf, volumesOf } from "../kubernetes/pod-settings.ts";
import { containerName, containersOf, type ContainerList } from "../kubernetes/pods.ts";
import { derivedFrom } from "../kubernetes/secrets.ts";
import { Notes, Value } from "../kubernetes/value.ts";
import { forbiddenSources } from "./checks/restricted-volumes.ts";
import type { Container, ContainerSecurityContext, Pod, PodSecurityContext, SecurityContext, Volume } from "./pod.ts";

/**
 * Decodes and defaults a pod template as the API server does before admission. For an unknown value (see `Value`) it
 * assumes the one that the strictest check accepts, so every violation found exists whatever the value becomes.
 */
export function readPod(template: PodTemplate): Pod {
  const { spec } = template;
  const annotations = template.metadata.get("annotations");
  const hostNetwork = spec.get("hostNetwork").flag(false) ?? false;
  const os = spec.get("os", "name");
  const hostUsers = spec.get("hostUsers");
  const pod: Pod = {
    path: spec.path,
    annotations: readAnnotations(annotations),
    annotationsPath: annotations.path,
    os: os.text(os.isUnknown ? "windows" : undefined),
    hostNetwork,
    hostPID: spec.get("hostPID").flag(false) ?? false,
    hostIPC: spec.get("hostIPC").flag(false) ?? false,
    hostUsers: hostUsers.flag(hostUsers.isUnknown ? false : undefined),
    securityContext: readPodSecurityContext(spec.get("securityContext")),
    volumes: spec.get("volumes").items().map(readVolume),
    containers: containersOf(spec).map(({ list, value }) => readContainer(value, list, hostNetwork)),
  };
  return template.id !== undefined && spec.isPartial ? withOperatorSettings(pod, template) : pod;
}

const containerOnlyFields = ["privileged", "allowPrivilegeEscalation", "capabilities", "procMount", "cgroupOptions"];

/** Adds what an operator's resource sets under other names than a pod, or for containers that it does not list. */
function withOperatorSettings(pod: Pod, { spec, isSettingsOnly }: PodTemplate): Pod {
  const keys = securityContextKeysOf(spec);
  const isOfContainers = containerOnlyFields.some((field) => spec.get("securityContext", field).isSet);
  const podKey = keys.includes("podSecurityContext") || isOfContainers ? "podSecurityContext" : "securityContext";
  const unset = Value.root(undefined, new Notes(), { partial: true });
  const implied = (fields: Partial<Container>): Container => ({
    ...readContainer(unset, "containers", false),
    path: spec.path,
    name: spec.get("name").textIfKnown() ?? spec.path,
    isImplied: true,
    ...fields,
  });
  // Outside a pod's spec, a volume of a type that Kubernetes does not have follows the operator's own schema.
  const isListed = ({ path }: Volume) => !isSettingsOnly && path.startsWith(`${spec.path}.volumes[`);
  const isOfPod = (volume: Volume) =>
    isListed(volume) || volume.sources.some((each) => forbiddenSources.includes(each));
  const named = (volume: Volume) =>
    volume.name !== "" || isListed(volume) ? volume : { ...volume, name: volume.path.replace(/^.*\.|\[\d+\]/g, "") };
  const ports = hostPortsOf(spec);
  return {
    ...pod,
    securityContext: readPodSecurityContext(keys.includes(podKey) ? spec.get(podKey) : unset),
    volumes: [...volumesOf(spec).map(readVolume).filter(isOfPod), ...hostFoldersOf(spec).map(readHostFolder)].map(
      named,
    ),
    containers: [
      ...pod.containers,
      ...keys
        .filter((key) => key !== podKey)
        .map((key) => implied({ securityContext: readContainerSecurityContext(spec.get(key)) })),
      ...(ports.length > 0 ? [implied({ hostPorts: readHostPorts(ports, false) })] : []),
    ],
  };
}

/** The annotations that checks read. Of the others, only a wrong type is noted. */
function readAnnotations(annotations: Value): ReadonlyMap<string, string> {
  const known = new Map<string, string>();
  for (const [key, value] of annotations.entries()) {
    if (!/^(container\.)?(seccomp|apparmor)\.security\./.test(key)) {
      if (!value.isUnknown) value.content();
      continue;
    }
    const text = value.text();
    if (text !== undefined) known.set(key, text);
  }
  return known;
}

function readContainer(container: Value, list: ContainerList, hostNetwork: boolean): Container {
  return {
    path: container.path,
    name: containerName(container),
    image: container.get("image").textIfKnown(),
    securityContext: readContainerSecurityContext(container.get("securityContext")),
    hostCgroupNamespace: container.get("hostCgroupNamespace").flag(false) ?? false,
    mounts: readMounts(container.get("volumeMounts")),
    hostPorts: readHostPorts(container.get("ports").items(), hostNetwork && list !== "ephemeralContainers"),
    handlerHosts: handlers(container).flatMap((handler) => {
      const host = handler.get("host");
      const name = host.text() ?? "";
      return name === "" ? [] : [{ path: host.path, host: name }];
    }),
  };
}

/** No verdict depends on mounts, so nothing is noted about them. */
function readMounts(mounts: Value): Container["mounts"] {
  if (!mounts.isSet) return [];
  return mounts
    .withNotes(new Notes())
    .items()
    .map((mount) => ({ volume: mount.get("name").content(), readOnly: mount.get("readOnly").flag() ?? false }));
}

/** In a pod on the host network the API server defaults `hostPort` to `containerPort`. */
function readHostPorts(ports: readonly Value[], isDefaulted: boolean): Container["hostPorts"] {
  return ports.flatMap((entry) => {
    const hostPort = entry.get("hostPort");
    const port = hostPort.integer(0) || (isDefaulted ? entry.get("containerPort").integer(0) : 0) || 0;
    return port === 0 ? [] : [{ path: hostPort.path, port }];
  });
}

function handlers(container: Value): readonly Value[] {
  const holders = [
    ...["livenessProbe", "readinessProbe", "startupProbe"].map((probe) => container.get(probe)),
    ...["postStart", "preStop"].map((hook) => container.get("lifecycle", hook)),
  ];
  return holders.filter((holder) => holder.isSet).flatMap((holder) => [holder.get("httpGet"), holder.get("tcpSocket")]);
}

function readSecurityContext(context: Value): SecurityContext {
  const seLinux = context.get("seLinuxOptions");
  return {
    path: context.path,
    runAsNonRoot: context.get("runAsNonRoot").flag(true),
    runAsUser: context.get("runAsUser").integer(),
    seccompType: readProfileType(context.get("seccompProfile"), "RuntimeDefault"),
    appArmorType: readProfileType(context.get("appArmorProfile"), undefined),
    seLinux: seLinux.isObject()
      ? { type: textOrEmpty(seLinux, "type"), user: textOrEmpty(seLinux, "user"), role: textOrEmpty(seLinux, "role") }
      : undefined,
    hostProcess: context.get("windowsOptions", "hostProcess").flag(false) ?? false,
  };
}

function readPodSecurityContext(context: Value): PodSecurityContext {
  return {
    ...readSecurityContext(context),
    sysctls: context
      .get("sysctls")
      .items()
      .flatMap((entry) => {
        const name = entry.get("name");
        const text = name.text();
        return name.isUnknown ? [] : [{ path: name.path, name: text ?? "" }];
      }),
  };
}

function readContainerSecurityContext(context: Value): ContainerSecurityContext {
  const dropped = context.get("capabilities", "drop");
  const listed = dropped.items().flatMap((capability) => capability.text("ALL") ?? []);
  return {
    ...readSecurityContext(context),
    privileged: context.get("privileged").flag(false) ?? false,
    allowPrivilegeEscalation: context.get("allowPrivilegeEscalation").flag(false),
    procMount: context.get("procMount").text(),
    cgroupMountMode: context.get("cgroupOptions", "mountMode").text(),
    addedCapabilities: context
      .get("capabilities", "add")
      .items()
      .flatMap((capability) => capability.text() ?? []),
    droppedCapabilities: dropped.isUnknownOrOmitted ? ["ALL"] : listed,
  };
}

function readProfileType(profile: Value, assume: string | undefined): string | undefined {
  if (profile.isUnknownOrOmitted) return profile.get("type").text(assume);
  return profile.isObject() ? (profile.get("type").text(assume) ?? "") : undefined;
}

function textOrEmpty(options: Value, key: string): string {
  return options.get(key).text() ?? "";
}

function readHostFolder(folder: Value): Volume {
  const text = folder.text() ?? "";
  const { path } = folder;
  return {
    hostPath: derivedFrom(text, posix.normalize(text)),
    path,
    sourcePath: path,
    name: "",
    sources: ["hostPath"],
  };
}

function readVolume(volume: Value): Volume {
  const source = volume.get("hostPath");
  // No verdict depends on the path, so nothing is noted about it.
  const hostPath = source.isSet ? source.withNotes(new Notes()).get("path").text() : undefined;
  return {
    hostPath: hostPath && derivedFrom(hostPath, posix.normalize(hostPath)),
    path: volume.path,
    name: volume.get("name").textIfKnown() ?? "",
    sources: volume
      .fields()
      .filter(([key, source]) => key !== "name" && source.isSet && !source.isUnknown && source.isObject())
      .map(([key]) => key),
  };
}
