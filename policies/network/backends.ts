import type { Workload } from "./endpoints.ts";
import type { NetworkModel } from "./model.ts";
import { showPort, type ContainerPort } from "./ports.ts";
import type { Service, ServicePort } from "./service.ts";

/** A port of the pods of a workload. */
export interface Backend {
  readonly workload: Workload;
  readonly port: ContainerPort;
}

type Target = Pick<ServicePort, "target" | "protocol">;

/** The pod port that a Service port targets; undefined for a name that no container has. */
export function targetOf({ ports }: Workload, { target, protocol }: Target): ContainerPort | undefined {
  const own = ports.declared.find(
    ({ name, port, protocol: over }) => over === protocol && (name === target || port === target),
  );
  return own ?? (typeof target === "number" ? { name: undefined, port: target, protocol } : undefined);
}

/** The workloads that certainly have this port. */
export function backendsAmong(workloads: readonly Workload[], target: Target): readonly Backend[] {
  return workloads.flatMap((workload) => {
    const port = workload.ports.isIncomplete ? undefined : targetOf(workload, target);
    return port === undefined ? [] : [{ workload, port }];
  });
}

/** Where a port of a Service certainly leads. */
export function backendsOf(model: NetworkModel, { object, selector }: Service, target: Target): readonly Backend[] {
  if (selector === undefined || object.namespace === undefined) return [];
  return backendsAmong(model.select(model.namespace(object.namespace), selector).certain, target);
}

export function showBackend({ workload, port }: Backend): string {
  return `${workload.title} on ${showPort({ ...port, endPort: undefined })}`;
}
