import { title, type KubernetesObject } from "../../kubernetes/objects.ts";
import { allowed, ruleFor } from "../allowed.ts";
import { backendsOf, showBackend, type Backend } from "../backends.ts";
import type { NetworkModel } from "../model.ts";
import { backendsOfMonitor, isMonitor } from "../monitors.ts";
import { opens } from "../ports.ts";
import { backendsOfRoute, isRoute } from "../routes.ts";
import type { NetworkFinding, NetworkRule, RuleContext } from "../rule.ts";

export const ingressBackend: NetworkRule = {
  id: "ingress-backend",
  why: "The ingress controller or gateway is a client like any other: without a rule for it, requests time out.",
  fix: "allow ingress on that pod port from the pods or addresses of the ingress controller or gateway",
  level: "advisory",
  *find(model, context) {
    for (const route of model.read(isRoute)) yield* closed(model, route, backendsOfRoute(model, route), context);
  },
};

export const scrapeTarget: NetworkRule = {
  id: "scrape-target",
  why: "Prometheus cannot scrape these pods, so alerts on their metrics never fire.",
  fix: "allow ingress on that pod port from the pods of Prometheus",
  level: "advisory",
  *find(model, context) {
    for (const monitor of model.read(isMonitor))
      yield* closed(model, monitor, backendsOfMonitor(model, monitor), context);
  },
};

export const closedService: NetworkRule = {
  id: "closed-service",
  why: "Default-deny also stops the clients that the stack does not show, such as those with the address in their code.",
  fix: "allow ingress on that pod port from the Service's clients, and egress at these; or remove the port from the Service",
  level: "advisory",
  *find(model, context) {
    // Other rules report the ports that routes, monitors, webhooks and external clients need.
    const ofOthers = new Set(
      [
        ...model.read(isRoute).flatMap((route) => backendsOfRoute(model, route)),
        ...model.read(isMonitor).flatMap((monitor) => backendsOfMonitor(model, monitor)),
      ].map(showBackend),
    );
    const called = new Set(model.webhooks.map(({ namespace, service, port }) => `${namespace}/${service}:${port}`));
    for (const service of new Set([...model.namespaces.values()].flatMap(({ services }) => services))) {
      const { object, ports, isExposed } = service;
      if (isExposed !== "no") continue;
      const backends = ports
        .filter(({ port }) => !called.has(`${object.namespace}/${object.knownName}:${port}`))
        .flatMap((port) => backendsOf(model, service, port))
        .filter((backend) => !ofOthers.has(showBackend(backend)));
      yield* closed(model, object, backends, context);
    }
  },
};

/** The stack does not show who the client is, so only a port that is closed to everyone is certainly wrong. */
function* closed(
  model: NetworkModel,
  subject: KubernetesObject,
  backends: readonly Backend[],
  { elsewhere, undecided }: RuleContext,
): Iterable<NetworkFinding> {
  if (subject.notes.unknown.size > 0) undecided(`where ${title(subject)} points to`, subject.namespace);
  for (const [shown, { workload, port }] of new Map(backends.map((backend) => [showBackend(backend), backend]))) {
    const { name: namespace, object } = workload.namespace;
    const isOpen = allowed(model, workload, "ingress", (rule) => opens(rule.ports, port));
    if (isOpen === "maybe") undecided(`whether ${shown} admits any client`, namespace);
    if (isOpen !== "no") continue;
    if (object === undefined)
      elsewhere(`whether a NetworkPolicy opens ${shown} for ${title(subject)}`, namespace, "advisory");
    else {
      const message = `${title(subject)} points to ${shown}, which admits nobody: no NetworkPolicy opens that port.`;
      yield { subject, namespace, message, values: [shown], lacks: [ruleFor(workload, "ingress")] };
    }
  }
}
