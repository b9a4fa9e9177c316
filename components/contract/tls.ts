/** Where certificates are, and which ports have TLS. */
import type { Input, Output } from "@pulumi/pulumi";
import type { StoreName } from "../settings/store-names.ts";
import type { TlsMode } from "../settings/tls.ts";
import type { Endpoint } from "./endpoint.ts";

/** The CA's certificate, in each store's namespace. */
export const trustedCa = { configMap: "nx-tls-ca", key: "ca.crt" } as const;

export const tlsSecretOf = (store: StoreName): string => `nx-${store}-tls`;

/** The ConfigMap with a {@link TlsRecord}. */
export const tlsRecord = { name: "nx-tls", namespace: "nx-persistent" } as const;

/** What all servers had when the last update ended. Previews and `status` may not read Secrets. */
export interface TlsRecord {
  readonly mode: TlsMode;
  /** The end of the servers' certificates, in ISO 8601. */
  readonly expires: string;
  readonly keyVersion: string;
}

export const daysLeft = ({ expires }: TlsRecord): number => (Date.parse(expires) - Date.now()) / 86_400_000;

/** From how many days before that `status` and the alert warn. */
export const expiryWarningDays = 60;

/** Of a server's pod, unless the mode is `off`. */
export const modeAnnotation = "bana.data/tls-mode";

export const tlsFolder = "/tls";
export const tlsFiles = {
  ca: `${tlsFolder}/ca.crt`,
  certificate: `${tlsFolder}/tls.crt`,
  key: `${tlsFolder}/tls.key`,
  keyAndCertificate: `${tlsFolder}/tls-combined.pem`,
};

/** What all containers of a pod get. */
export interface PodTls {
  /** Of a server. @default only the CA's certificate */
  readonly secret?: string;
  readonly annotations?: Readonly<Record<string, Input<string>>>;
  readonly env?: Readonly<Record<string, string>>;
}

/** What the stores use of the layer's certificates. */
export interface LayerTls {
  readonly mode: TlsMode;
  /** The CA's certificate, in PEM. */
  readonly ca: Output<string>;
  /** Changes with the servers' certificates. */
  readonly checksum: Output<string>;
  /** When these end, in ISO 8601. */
  readonly expires: Output<string>;
  /** For a server's pod, which a renewal restarts. */
  server(store: StoreName, env?: PodTls["env"]): PodTls;
}

/** For a client that verifies its server at `required`, with the variables that make it do so. */
export const whenRequired = (mode: TlsMode, env: PodTls["env"] = {}): PodTls | undefined =>
  mode === "required" ? { env } : undefined;

export const libpqVerifies = { PGSSLMODE: "verify-full", PGSSLROOTCERT: tlsFiles.ca };

/** Redis and Kafka have a second port for TLS. PostgreSQL and Typesense keep theirs. */
const twins: Readonly<Record<number, number>> = { 6379: 6380, 9092: 9094, 9093: 9095, 29092: 29094 };

export const tlsPort = (port: number): number => twins[port] ?? port;

/** The port of clients that use TLS only when they must. */
export const portAt = (mode: TlsMode, port: number): number => (mode === "required" ? tlsPort(port) : port);

/** The endpoint with its ports for TLS: beside the others at `offered`, in their place at `required`. */
export function endpointAt(mode: TlsMode, end: Endpoint): Endpoint {
  if (mode === "off") return end;
  const ports = Object.entries(end.ports).flatMap(([name, port]) => [
    ...(portAt(mode, port) === port ? [[name, port] as const] : []),
    ...(tlsPort(port) === port ? [] : [[`${name}-tls`, tlsPort(port)] as const]),
  ]);
  return { ...end, ports: Object.fromEntries(ports) };
}

/**
 * What a server's container declares. NetworkPolicies keep the ports in clear text open among a store's own pods, for the
 * steps. At `required` they have names that no Service refers to.
 */
export function containerPortsAt(mode: TlsMode, end: Endpoint): Endpoint["ports"] {
  const former = Object.entries(end.ports).filter(([, port]) => portAt(mode, port) !== port);
  return { ...endpointAt(mode, end).ports, ...Object.fromEntries(former.map(([name, port]) => [`${name}-off`, port])) };
}
