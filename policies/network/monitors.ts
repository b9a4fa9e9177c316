import type { KindFilter, KubernetesObject } from "../kubernetes/objects.ts";
import { Notes, type Value } from "../kubernetes/value.ts";
import { backendsAmong, backendsOf, type Backend } from "./backends.ts";
import type { Namespace } from "./endpoints.ts";
import { Labels } from "./labels.ts";
import type { NetworkModel } from "./model.ts";
import { decide, readSelector } from "./selector.ts";

/** Kinds that make Prometheus scrape pods. */
export const isMonitor: KindFilter = (group, kind) =>
  group === "monitoring.coreos.com" && (kind === "ServiceMonitor" || kind === "PodMonitor");

export function backendsOfMonitor(model: NetworkModel, monitor: KubernetesObject): readonly Backend[] {
  const targetsIn = monitor.kind === "PodMonitor" ? podTargets : serviceTargets;
  return namespacesOf(model, monitor).flatMap((namespace) => targetsIn(model, namespace, monitor.value.get("spec")));
}

function namespacesOf({ namespaces }: NetworkModel, { namespace, value }: KubernetesObject): readonly Namespace[] {
  const selector = value.get("spec", "namespaceSelector");
  if (selector.get("any").flag()) return [...namespaces.values()];
  const listed = selector.get("matchNames");
  const names = listed.isEmpty ? [namespace] : listed.items().map((name) => name.text());
  return names.flatMap((name) => namespaces.get(name ?? "") ?? []);
}

function podTargets(model: NetworkModel, namespace: Namespace, spec: Value): readonly Backend[] {
  const { certain } = model.select(namespace, readSelector(spec.get("selector")));
  return spec
    .get("podMetricsEndpoints")
    .items()
    .flatMap((endpoint) => {
      const [target] = ["port", "portNumber", "targetPort"].flatMap((key) => endpoint.get(key).integerOrText() ?? []);
      return target === undefined ? [] : backendsAmong(certain, { target, protocol: "TCP" });
    });
}

function serviceTargets(model: NetworkModel, namespace: Namespace, spec: Value): readonly Backend[] {
  const selector = readSelector(spec.get("selector"));
  const services = namespace.services.filter(({ object }) => {
    return decide(selector, Labels.read(object.value.withNotes(new Notes()).get("metadata", "labels"))) === "yes";
  });
  return spec
    .get("endpoints")
    .items()
    .flatMap((endpoint) => {
      const [name, target] = [endpoint.get("port").text("?"), endpoint.get("targetPort").integerOrText()];
      const podPort = target === undefined ? undefined : ({ target, protocol: "TCP" } as const);
      return services.flatMap((service) => {
        const port = name === undefined ? podPort : service.ports.find((each) => each.name === name);
        return port === undefined ? [] : backendsOf(model, service, port);
      });
    });
}
