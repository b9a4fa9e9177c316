/** `offered` adds a twin with TLS to each listener. At `required`, peers and tools use the twins, and CLIENT closes. */
import { only } from "../../../contract/endpoint.ts";
import { asProperties, truststore } from "../../../contract/kafka-properties.ts";
import { endpointAt, tlsFiles, transportOf, type LayerTls } from "../../../contract/tls.ts";
import type { Files } from "../../../kubernetes/objects/config-files.ts";
import { podHosts } from "../../../kubernetes/objects/stateful-set.ts";
import { kafka } from "./endpoint.ts";

/** The first brokers are also controllers. Their number is fixed: the static quorum of voters cannot change. */
export const controllers = 3;

/** "HOST:PORT" of the first brokers. */
export const hosts = (count: number, port: number): string[] =>
  podHosts(kafka.name, kafka.headless, kafka.namespace, count).map((host) => `${host}:${port}`);

export const voters = (port: number): string =>
  hosts(controllers, port)
    .map((host, node) => `${node}@${host}`)
    .join(",");

export function kafkaTransport(tls: LayerTls | undefined) {
  const isRequired = tls?.mode === "required";
  const tools = { CLIENT_CONFIG: "/scripts/tools.properties", TOOLS_PORT: String(kafka.tlsPorts.internal) };
  const transport = transportOf(tls, "kafka", kafka, tools);
  // Probes need INTERNAL in every mode, and peers at `offered` need CONTROLLER too.
  const listeners = (name: keyof typeof kafka.ports) => [
    ...(isRequired && name === "client" ? [] : [`${name.toUpperCase()}:${kafka.ports[name]}`]),
    ...(tls ? [`${name.toUpperCase()}_TLS:${kafka.tlsPorts[name]}`] : []),
  ];
  const overrides = {
    ...truststore,
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": tlsFiles.keyAndCertificate,
    "listener.security.protocol.map":
      "INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL_TLS:SSL,CLIENT_TLS:SASL_SSL,CONTROLLER_TLS:SSL",
    "inter.broker.listener.name": isRequired ? "INTERNAL_TLS" : "INTERNAL",
    // Controllers dial the voters with the protocol of the first.
    "controller.listener.names": isRequired ? "CONTROLLER_TLS,CONTROLLER" : "CONTROLLER,CONTROLLER_TLS",
    "controller.quorum.voters": voters(transport.ports.controller),
  };
  const files: Files = tls ? { "tools.properties": asProperties({ ...truststore, "security.protocol": "SSL" }) } : {};
  return {
    ...transport,
    withoutControllers: endpointAt(tls?.mode ?? "off", only(kafka, "internal", "client")),
    probePort: isRequired ? "client-tls" : "client",
    files,
    /** The variables of init.sh. */
    listeners: {
      BROKER_LISTENERS: [...listeners("internal"), ...listeners("client")].join(" "),
      CONTROLLER_LISTENERS: listeners("controller").join(" "),
      ...(tls && { TLS_PROPERTIES: asProperties(overrides) }),
    },
  };
}

export type KafkaTransport = ReturnType<typeof kafkaTransport>;
