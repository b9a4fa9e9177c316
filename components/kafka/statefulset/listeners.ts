/** `offered` adds a twin with TLS to each listener. At `required`, peers and tools use the twins, and CLIENT closes. */
import { portAt, tlsFiles, tlsPort, whenRequired, type PodTls } from "../../contract/tls.ts";
import type { Files } from "../../kubernetes/config-files.ts";
import { podHosts } from "../../kubernetes/stateful-set.ts";
import type { TlsMode } from "../../settings/tls.ts";
import { asProperties, truststore } from "../../contract/kafka-properties.ts";
import { kafka } from "./endpoint.ts";

/** The first brokers are also controllers. Their number is fixed: the static quorum of voters cannot change. */
export const controllers = 3;

type Listener = keyof typeof kafka.ports;

/** "HOST:PORT" of the first brokers. */
export const hosts = (count: number, listener: Listener, mode: TlsMode): string[] =>
  podHosts(kafka.name, kafka.headless, kafka.namespace, count).map(
    (host) => `${host}:${portAt(mode, kafka.ports[listener])}`,
  );

export const voters = (mode: TlsMode): string =>
  hosts(controllers, "controller", mode)
    .map((host, node) => `${node}@${host}`)
    .join(",");

/** Overrides server.properties. */
const tlsProperties = (mode: TlsMode) => ({
  ...truststore,
  "ssl.keystore.type": "PEM",
  "ssl.keystore.location": tlsFiles.keyAndCertificate,
  "listener.security.protocol.map":
    "INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL_TLS:SSL,CLIENT_TLS:SASL_SSL,CONTROLLER_TLS:SSL",
  "inter.broker.listener.name": mode === "required" ? "INTERNAL_TLS" : "INTERNAL",
  // Controllers dial the voters with the protocol of the first.
  "controller.listener.names": mode === "required" ? "CONTROLLER_TLS,CONTROLLER" : "CONTROLLER,CONTROLLER_TLS",
  "controller.quorum.voters": voters(mode),
});

/** For init.sh. Probes need INTERNAL in every mode, and peers at `offered` need CONTROLLER too. */
export function listenerVariables(mode: TlsMode): Readonly<Record<string, string>> {
  const words = (listener: Listener) => {
    const [name, port] = [listener.toUpperCase(), kafka.ports[listener]];
    return [
      ...(mode === "required" && listener === "client" ? [] : [`${name}:${port}`]),
      ...(mode === "off" ? [] : [`${name}_TLS:${tlsPort(port)}`]),
    ].join(" ");
  };
  return {
    BROKER_LISTENERS: `${words("internal")} ${words("client")}`,
    CONTROLLER_LISTENERS: words("controller"),
    ...(mode !== "off" && { TLS_PROPERTIES: asProperties(tlsProperties(mode)) }),
  };
}

export const toolsFile = (): Files => ({
  "tools.properties": asProperties({ ...truststore, "security.protocol": "SSL" }),
});

/** For Kafka's command-line tools. */
export const toolsTls = (mode: TlsMode): PodTls | undefined =>
  whenRequired(mode, { CLIENT_CONFIG: "/scripts/tools.properties", TOOLS_PORT: String(tlsPort(kafka.ports.internal)) });
