import type { KindFilter, KubernetesObject } from "../kubernetes/objects.ts";
import type { Value } from "../kubernetes/value.ts";
import { backendsOf, type Backend } from "./backends.ts";
import type { NetworkModel } from "./model.ts";
import type { ServicePort } from "./service.ts";

/** A reference to ports of a Service. */
interface Reference {
  readonly name: Value;
  /** @default the route's namespace */
  readonly namespace?: Value;
  readonly uses: (port: ServicePort) => boolean;
}

type Reader = (spec: Value) => readonly Reference[];

function readerOf(group: string, kind: string): Reader | undefined {
  if (kind === "Ingress" && (group === "networking.k8s.io" || group === "extensions")) return ofIngress;
  if (group === "gateway.networking.k8s.io" && kind.endsWith("Route")) return ofRules("rules", "backendRefs");
  if (group === "traefik.io" && kind.startsWith("IngressRoute")) return ofRules("routes", "services");
  return group === "route.openshift.io" && kind === "Route" ? ofOpenShift : undefined;
}

/** Kinds that make a proxy send requests to Services. */
export const isRoute: KindFilter = (group, kind) => readerOf(group, kind) !== undefined;

export function backendsOfRoute(model: NetworkModel, route: KubernetesObject): readonly Backend[] {
  const references = readerOf(route.group, route.kind)?.(route.value.get("spec")) ?? [];
  return references.flatMap(({ name, namespace, uses }) => {
    const service = model.service(namespace?.isSet ? namespace.text() : route.namespace, name.text());
    return service?.ports.filter(uses).flatMap((port) => backendsOf(model, service, port)) ?? [];
  });
}

function byNumberOrName(...fields: readonly Value[]): Reference["uses"] {
  const wanted = fields.flatMap((field) => field.integerOrText() ?? []);
  return ({ port, name }) => wanted.some((each) => each === port || each === name);
}

function ofIngress(spec: Value): readonly Reference[] {
  const paths = spec
    .get("rules")
    .items()
    .flatMap((rule) => rule.get("http", "paths").items());
  return [spec.get("defaultBackend"), ...paths.map((path) => path.get("backend"))].map((backend) => {
    const service = backend.get("service");
    const isNamed = byNumberOrName(service.get("port", "number"), service.get("port", "name"));
    return { name: service.get("name"), uses: (port) => port.protocol === "TCP" && isNamed(port) };
  });
}

function ofRules(rules: string, backends: string): Reader {
  return (spec) =>
    spec
      .get(rules)
      .items()
      .flatMap((rule) => rule.get(backends).items())
      .filter(
        (backend) =>
          (backend.get("kind").text("?") ?? "Service") === "Service" && backend.get("weight").integer() !== 0,
      )
      .map((backend) => ({
        name: backend.get("name"),
        namespace: backend.get("namespace"),
        uses: byNumberOrName(backend.get("port")),
      }));
}

/** A Route names the pod port by its number, or the Service port by its name. */
function ofOpenShift(spec: Value): readonly Reference[] {
  const port = spec.get("port", "targetPort");
  const uses = ({ name, target }: ServicePort) => !port.isSet || [name, target].includes(port.integerOrText() ?? "?");
  return [spec.get("to"), ...spec.get("alternateBackends").items()].map((to) => ({ name: to.get("name"), uses }));
}
