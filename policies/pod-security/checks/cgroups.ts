/** Fields that are new in Kubernetes 1.38, which forbids them in every policy version. */
import { distinct, named, quoted, show, type Check, type Rule } from "../check.ts";

const onlyReadOnlyCgroups: Rule = (pod) => {
  const containers = pod.containers.filter(
    ({ securityContext }) => (securityContext.cgroupMountMode ?? "ReadOnly") !== "ReadOnly",
  );
  if (containers.length === 0) return undefined;
  const modes = distinct(containers.map(({ securityContext }) => securityContext.cgroupMountMode ?? ""));
  return {
    reason: "cgroupOptions",
    detail: `${named(containers)} must not set securityContext.cgroupOptions.mountMode to ${quoted(modes)}`,
    fields: containers.map(({ securityContext }) => ({
      path: `${securityContext.path}.cgroupOptions.mountMode`,
      value: show(securityContext.cgroupMountMode),
    })),
    containers,
  };
};

export const cgroupOptions: Check = {
  id: "cgroupOptions",
  level: "restricted",
  why: "A container with writable cgroups can reach more of the node's kernel.",
  fix: "remove securityContext.cgroupOptions, or set its mountMode to ReadOnly",
  versions: { "v1.0": onlyReadOnlyCgroups },
  isAdvisory: true,
};

const noHostCgroups: Rule = (pod) => {
  const containers = pod.containers.filter((container) => container.hostCgroupNamespace);
  if (containers.length === 0) return undefined;
  return {
    reason: "host namespaces",
    detail: `${named(containers)} must not set hostCgroupNamespace=true`,
    fields: containers.map(({ path }) => ({ path: `${path}.hostCgroupNamespace`, value: "true" })),
    containers,
  };
};

/** Kubernetes has this in `hostNamespaces`. As a control of its own, it has its own level. */
export const hostCgroupNamespace: Check = {
  id: "hostCgroupNamespace",
  level: "baseline",
  why: "A container in the node's cgroup namespace sees the cgroups of everything on the node.",
  fix: "remove hostCgroupNamespace",
  versions: { "v1.0": noHostCgroups },
  isAdvisory: true,
};
