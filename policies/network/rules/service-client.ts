import { title } from "../../kubernetes/objects.ts";
import { containersOf } from "../../kubernetes/pods.ts";
import { allowed, ruleFor } from "../allowed.ts";
import { backendsOf, showBackend, type Backend } from "../backends.ts";
import type { Workload } from "../endpoints.ts";
import type { NetworkModel } from "../model.ts";
import { directions, type Direction } from "../objects.ts";
import { opens } from "../ports.ts";
import type { NetworkRule } from "../rule.ts";
import type { Service } from "../service.ts";
import { allOf, anyOf, byVerdict, type Verdict } from "../verdict.ts";

export const serviceClient: NetworkRule = {
  id: "service-client",
  why: "If the pods connect to that address, the connection hangs.",
  fix: "allow egress at the client and ingress at the server on that pod port, or remove the variable",
  level: "advisory",
  *find(model, { elsewhere, undecided }) {
    for (const client of model.workloads) {
      if (client.hostNetwork !== "no") continue;
      const connections = new Map([...connectionsOf(model, client)].map((each) => [showBackend(each.server), each]));
      for (const [shown, { variable, service, server }] of connections) {
        // Servers are often told their own address, to advertise it.
        if (server.workload.subject === client.subject) continue;
        const { no: denied, maybe } = byVerdict(directions, (direction) => isAllowed(model, client, server, direction));
        if (denied.length === 0 && maybe.length > 0)
          undecided(`whether ${client.title} can reach ${shown}`, client.namespace.name);
        if (denied.length === 0) continue;
        if (
          denied.every(
            (direction) => (direction === "egress" ? client : server.workload).namespace.object === undefined,
          )
        )
          elsewhere(`whether NetworkPolicies let ${client.title} reach ${shown}`, client.namespace.name, "advisory");
        else {
          const message =
            `${client.title} has the address of ${title(service.object)} in ${variable}, but cannot reach ${shown}: ` +
            `no NetworkPolicy allows the ${denied.join(" and the ")}.`;
          const lacks = denied.map((direction) =>
            ruleFor(direction === "egress" ? client : server.workload, direction),
          );
          yield { subject: client.subject, message, values: [shown], lacks };
        }
      }
    }
  },
};

/** `[scheme://[user@]]service[.namespace[.svc[.domain]]][:port][/path]` */
const address =
  /^(?:([a-z+:]{1,30}):\/\/(?:[^@/]*@)?)?([a-z0-9-]+)(?:\.([a-z0-9-]+)(?:\.svc(?:\.[a-z0-9.-]*)?)?)?(?::(\d+))?(?:[/?]|$)/;
const defaultPorts = new Map([
  ["http", 80],
  ["https", 443],
]);

interface Connection {
  readonly variable: string;
  readonly service: Service;
  readonly server: Backend;
}

/** The connections that environment variables announce, by naming a Service of the stack and one of its ports. */
function* connectionsOf(model: NetworkModel, { spec, namespace: own }: Workload): Iterable<Connection> {
  for (const entry of containersOf(spec).flatMap(({ value }) => value.get("env").items())) {
    const text = entry.get("value").content();
    if (!text?.includes(":")) continue;
    for (const part of text.split(",")) {
      const [, scheme = "", name, namespace = own.name, number = defaultPorts.get(scheme)] = address.exec(part) ?? [];
      const service = model.service(namespace, name);
      const port = service?.ports.find((each) => each.port === Number(number));
      if (service === undefined || port === undefined) continue;
      const variable = entry.get("name").text() ?? entry.path;
      for (const server of backendsOf(model, service, port)) yield { variable, service, server };
    }
  }
}

function isAllowed(model: NetworkModel, client: Workload, server: Backend, direction: Direction): Verdict {
  const [near, far] = direction === "egress" ? [client, server.workload] : [server.workload, client];
  return allowed(model, near, direction, ({ peers, ports }, policy) =>
    allOf([opens(ports, server.port), anyOf(peers?.map((peer) => model.matchesPeer(peer, policy, far)) ?? ["yes"])]),
  );
}
